/** Properties, which are checked after every step. Violations are returned as data, never thrown. */
import type { RunEvent } from './event.ts';
import type { NodeId, World } from './world.ts';

/** A property that does not hold, with its witness. */
export interface Violation {
  readonly property: string;
  /** One sentence that describes the violation with concrete values. */
  readonly says: string;
  /** The nodes involved. */
  readonly nodes: readonly NodeId[];
  /** The nodes and values whose earlier key events led to it, if those are not just `nodes`. */
  readonly subjects?: readonly string[];
  /** The log index involved. */
  readonly index?: number;
  /** The run cannot usefully go on, so its clock stops. */
  readonly isFatal?: true;
}

/** An invariant that must hold in every run. `H` is the type of the protocol's history. */
export interface Property<H = unknown> {
  /** The display name, also used in lesson claims. */
  readonly name: string;
  /** Other names that lessons may use. */
  readonly aliases?: readonly string[];
  /** The guarantee, in one sentence. */
  readonly says: string;
  readonly cite: string;
  /**
   * Returns a short reason, such as `not yet`, if the property does not apply in this state. Otherwise it is
   * shown as holding until it is violated.
   */
  open?(world: World, history: H): string | undefined;
  /** The steps that it has something to say about. The model checker warns if a search never took one. */
  readonly appliesWhen?: {
    /** The condition, in the present tense: `a server serves a read`. */
    readonly says: string;
    test(event: RunEvent, is: H, was: H): boolean;
  };
  /**
   * Checks one step. `was` and `is` are the history before and after it. It runs at every event, so keep it
   * fast.
   */
  judge(event: RunEvent, is: H, was: H): Violation | undefined;
}

/** A condition that some run should reach. It exposes searches that pass only because nothing happens. */
export interface Sometimes<H = unknown> {
  /** The condition, in the present tense: `a leader is elected`. */
  readonly says: string;
  test(this: void, world: World, history: H): boolean;
}

/** History variables: plain immutable data that properties need but no node stores, such as past leaders. */
export interface History<H = unknown> {
  start(event: { readonly after: RunEvent['after'] }): H;
  next(was: H, event: RunEvent): H;
  /** Adds what only views need, after `next`. The model checker skips it, so it does not enlarge the state space. */
  forViews?(is: H, event: RunEvent): H;
}
