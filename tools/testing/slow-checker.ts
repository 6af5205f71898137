/**
 * A simple uniform-cost model checker for tests. It ignores time, and lets the caller prune irrelevant
 * messages and define state equality.
 */
import type { Action } from '../../src/engine/action.ts';
import { enabled } from '../../src/engine/enabled.ts';
import { fingerprint } from '../../src/engine/fingerprint.ts';
import type { Violation } from '../../src/engine/property.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import type { Message, Setup, World } from '../../src/engine/world.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';
import { after, latest, startRun } from '../../src/simulator/drivers/run.ts';

/** An infinite state space must be bounded through `actions`. */
export interface Search {
  /** Rule switches that are off from the start. */
  readonly off?: readonly string[];
  /** The actions to try. Default: all enabled actions, without faults. */
  readonly actions?: (moment: Moment) => readonly Action[];
  /**
   * Whether a message can be discarded. It must be irrelevant in every future state, not only in this one.
   */
  readonly forget?: (message: Message, world: World) => boolean;
  /** The state's identity. Default: its fingerprint. Include the history if a property depends on it. */
  readonly key?: (moment: Moment) => number;
  /** The integer cost of a step (default 1). The counterexample found has minimal cost. */
  readonly cost?: (moment: Moment) => number;
  /** Which property to look for; default: any. */
  readonly property?: string;
}

export interface SearchResult {
  /** Distinct states visited, including the initial state. */
  readonly states: number;
  /** How many steps were tried. */
  readonly steps: number;
  /** True if nothing is left to try. */
  readonly exhausted: boolean;
  /** The first counterexample, if any. */
  readonly found: SearchFind | undefined;
}

/** A counterexample. */
export interface SearchFind {
  readonly violation: Violation;
  /** From the start: switches first. */
  readonly actions: readonly Action[];
  /** The total cost. */
  readonly length: number;
}

/** A visited state and the path to it. */
interface Visit {
  readonly moment: Moment;
  readonly parent: Visit | undefined;
  readonly length: number;
  /** Its key. */
  readonly print: number;
}

/** A bucket queue: lowest cost first, and FIFO within a cost. */
class BucketQueue {
  private readonly rows: Visit[][] = [];
  private at = 0;
  private next = 0;

  put(place: Visit): void {
    (this.rows[place.length] ??= []).push(place);
  }

  take(): Visit | undefined {
    while (this.at < this.rows.length) {
      const row = this.rows[this.at];
      const place = row?.[this.next];
      if (place) {
        this.next += 1;
        return place;
      }
      // Release the bucket. Entries that are still needed are reachable from their children.
      this.rows[this.at] = [];
      this.at += 1;
      this.next = 0;
    }
    return undefined;
  }
}

function pathTo(place: Visit): readonly Action[] {
  const actions: Action[] = [];
  for (let at: Visit | undefined = place; at?.moment.action; at = at.parent)
    actions.unshift(at.moment.action);
  return actions;
}

/** The moment without its irrelevant messages. */
function forgetting(moment: Moment, forget: Search['forget']): Moment {
  const { world } = moment;
  if (!forget) return moment;
  const inFlight = world.inFlight.filter((message) => !forget(message, world));
  return inFlight.length === world.inFlight.length ? moment : { ...moment, world: { ...world, inFlight } };
}

/** Searches until a violation is found or no state is left. */
export function search(whole: Protocol, setup: Setup, options: Search = {}): SearchResult {
  const {
    off = [],
    actions = ({ world }: Moment) => enabled(world),
    forget,
    property,
    cost = () => 1,
  } = options;
  const { key = ({ world }: Moment) => fingerprint(world) } = options;
  // Skip the other properties, to save time.
  const asked = property === undefined ? whole.properties : { [property]: whole.properties[property]! };
  const protocol = { ...whole, properties: asked };
  const best = new Map<number, number>();
  const queue = new BucketQueue();
  let steps = 0;

  const reach = (moment: Moment, parent: Visit | undefined, length: number): void => {
    const kept = forgetting(moment, forget);
    const print = key(kept);
    if ((best.get(print) ?? Infinity) <= length) return;
    best.set(print, length);
    queue.put({ moment: kept, parent, length, print });
  };

  let first: Visit = { moment: latest(startRun(protocol, setup)), parent: undefined, length: 0, print: 0 };
  for (const rule of off) {
    const moment = after(protocol, first.moment, { kind: 'switch', rule, on: false }, 'user');
    first = { moment, parent: first, length: 0, print: 0 };
  }
  reach(first.moment, first.parent, 0);

  for (let place = queue.take(); place; place = queue.take()) {
    // A cheaper path to this state was found after it was queued.
    if (best.get(place.print)! < place.length) continue;
    const [violation] = place.moment.broken;
    if (violation)
      return {
        states: best.size,
        steps,
        exhausted: false,
        found: { violation, actions: pathTo(place), length: place.length },
      };
    for (const action of actions(place.moment)) {
      const moment = after(protocol, place.moment, action, 'user');
      const length = place.length + cost(moment);
      steps += 1;
      reach(moment, place, length);
    }
  }
  return { states: best.size, steps, exhausted: true, found: undefined };
}
