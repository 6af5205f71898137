/**
 * Computes the successor of a config and checks the properties on the way. Checks are cached, so most transitions are a
 * few table lookups.
 */
import type { Action } from '../../../../engine/action.ts';
import { perform } from '../../../../engine/perform.ts';
import type { Property } from '../../../../engine/property.ts';
import type { RunEvent } from '../../../../engine/event.ts';
import type { Message, Node, World } from '../../../../engine/world.ts';
import type { CoverageRecorder } from '../coverage.ts';
import { LazyWorld } from './lazy-world.ts';
import { ReadRecordingNode, type Reads } from './read-recording.ts';
import type { StateSpace } from './state-space.ts';
import type { StepCodes } from './step-codes.ts';
import { Ints, Pairs } from './tables.ts';
import type { TurnCache } from './turn-cache.ts';

/** The properties, and possibly the history update, that depend on more than the acting node. */
interface GlobalChecks {
  readonly properties: readonly (readonly [string, Property])[];
  readonly isHistoryGlobal: boolean;
}

/** The result of a step. */
export interface Successor {
  config: number;
  /** The property that it violates, if any. */
  broken: string | undefined;
}

export class Transitions {
  /**
   * Cached checks by history and turn: the next history, any violation, and the checks that need the whole
   * state.
   */
  private readonly verdicts = new Pairs();
  private readonly verdictHistories = new Ints();
  private readonly verdictBroken: (string | undefined)[] = [];
  private readonly verdictGlobalChecks: (GlobalChecks | undefined)[] = [];
  /** Successors by config and turn, for turns whose checks need the whole config. */
  private readonly edges = new Pairs();
  /** Reads since the last reset. */
  private readonly reads: Reads = { others: false, messages: false };

  private readonly properties: readonly (readonly [string, Property])[];
  private readonly space: StateSpace;
  private readonly steps: StepCodes;
  private readonly turns: TurnCache;
  private readonly coverage: CoverageRecorder;

  /** If there are no `properties` to check, the history is not tracked either. */
  constructor(
    space: StateSpace,
    steps: StepCodes,
    turns: TurnCache,
    coverage: CoverageRecorder,
    properties: readonly string[],
  ) {
    this.space = space;
    this.steps = steps;
    this.turns = turns;
    this.coverage = coverage;
    this.properties = Object.entries(space.protocol.properties).filter(([id]) => properties.includes(id));
  }

  private get hasProperties(): boolean {
    return this.properties.length > 0;
  }

  /**
   * Applies a turn to a config and checks the properties. `before` and `after` supply the messages in flight
   * on demand.
   */
  applyTurn(
    config: number,
    turn: number,
    before: () => readonly Message[],
    after: () => readonly Message[],
    out: Successor,
  ): void {
    const past = this.space.historyIdAt(config);
    if (!this.hasProperties) {
      out.broken = undefined;
      this.writeSuccessor(config, turn, past, out);
      return;
    }
    let verdict = this.verdicts.get(past, turn);
    if (verdict < 0) verdict = this.checkLocally(config, turn, before, after);
    out.broken = this.verdictBroken[verdict];
    let history = this.verdictHistories.data[verdict]!;
    const globalChecks = this.verdictGlobalChecks[verdict];
    if (globalChecks && out.broken === undefined) {
      const known = this.edges.get(config, turn);
      if (known >= 0) {
        out.config = known;
        return;
      }
      history = this.checkGlobally(config, turn, before, after, globalChecks, history, out);
    }
    this.writeSuccessor(config, turn, history, out);
    if (globalChecks && !this.reads.messages && out.broken === undefined)
      this.edges.set(config, turn, out.config);
  }

  /** Writes the successor config to `out`. */
  private writeSuccessor(config: number, turn: number, history: number, out: Successor): void {
    const { slots, nodes, environments } = this.turns;
    out.config = this.space.internSuccessor(
      config,
      slots.data[turn]!,
      nodes.data[turn]!,
      history,
      environments.data[turn]!,
    );
  }

  /** The event for a turn. With `recordsReads`, reads of other nodes are recorded. */
  private eventOf(
    config: number,
    turn: number,
    before: () => readonly Message[],
    after: () => readonly Message[],
    recordsReads: boolean,
  ): RunEvent {
    const slot = this.turns.slots.data[turn]!;
    const peek = (which: () => readonly Message[]) => (): readonly Message[] => {
      this.reads.messages = true;
      return which();
    };
    const nodes: Node[] = [];
    for (let i = 0; i < this.space.size; i++) {
      const node = this.space.nodeAt(config, i);
      nodes.push(recordsReads && i !== slot ? (new ReadRecordingNode(node, this.reads) as Node) : node);
    }
    const code = this.turns.codes.data[turn]!;
    const message = this.steps.messageOf(code);
    const next = this.space.nodes.all[this.turns.nodes.data[turn]!]!;
    return {
      before: new LazyWorld(this.space.environmentAt(config), nodes, peek(before)),
      after: new LazyWorld(
        this.space.environments.all[this.turns.environments.data[turn]!]!,
        next === nodes[slot] ? nodes : nodes.with(slot, next),
        peek(after),
      ),
      action: this.steps.actionOf(code),
      fired: this.turns.fired[turn]!,
      ...(message && { message }),
    };
  }

  /**
   * Runs the checks and caches those that read only the acting node. The others must be repeated for each
   * config.
   */
  private checkLocally(
    config: number,
    turn: number,
    before: () => readonly Message[],
    after: () => readonly Message[],
  ): number {
    const past = this.space.historyAt(config);
    const pastId = this.space.historyIdAt(config);
    const { reads } = this;
    const event = this.eventOf(config, turn, before, after, true);
    const hasReadGlobalState = (): boolean => reads.others || reads.messages;
    reads.others = reads.messages = false;
    const history = this.space.protocol.history.next(past, event);
    const isHistoryGlobal = hasReadGlobalState();
    const globalChecks: (readonly [string, Property])[] = [];
    let broken: string | undefined;
    if (isHistoryGlobal) globalChecks.push(...this.properties);
    else {
      for (const named of this.properties) {
        reads.others = reads.messages = false;
        const violation = named[1].judge(event, history, past);
        if (hasReadGlobalState()) globalChecks.push(named);
        else if (violation) broken ??= named[0];
      }
    }
    const verdict = this.verdictBroken.length;
    this.verdictBroken.push(broken);
    this.verdictGlobalChecks.push(
      globalChecks.length > 0 || isHistoryGlobal ? { properties: globalChecks, isHistoryGlobal } : undefined,
    );
    this.verdictHistories.push(
      isHistoryGlobal || history === past ? pastId : this.space.internHistory(history),
    );
    this.verdicts.set(pastId, turn, verdict);
    return verdict;
  }

  /** Runs the checks that need the whole state, and returns the id of the next history. */
  private checkGlobally(
    config: number,
    turn: number,
    before: () => readonly Message[],
    after: () => readonly Message[],
    { properties, isHistoryGlobal }: GlobalChecks,
    history: number,
    out: Successor,
  ): number {
    this.reads.messages = false;
    const event = this.eventOf(config, turn, before, after, false);
    const past = this.space.historyAt(config);
    const next = isHistoryGlobal
      ? this.space.protocol.history.next(past, event)
      : this.space.histories.all[history];
    out.broken = properties.find(([, property]) => property.judge(event, next, past))?.[0];
    return isHistoryGlobal && next !== past ? this.space.internHistory(next) : history;
  }

  /** Runs an uncached action on the engine. Returns the messages in flight afterward. */
  performUncached(
    config: number,
    inFlight: readonly Message[],
    action: Action,
    out: Successor,
  ): readonly number[] {
    const base = this.space.environmentAt(config);
    const nodes = this.space.worldOf(config, () => inFlight).nodes;
    const before: World = { ...base, nodes, inFlight };
    const { world, fired, message } = perform(this.space.protocol, before, action, base.now);
    this.coverage.recordStep(before, action, world, fired);
    const event: RunEvent = { before, after: world, action, fired, ...(message && { message }) };
    const past = this.space.historyAt(config);
    const history = this.hasProperties ? this.space.protocol.history.next(past, event) : past;
    out.broken = this.properties.find(([, property]) => property.judge(event, history, past))?.[0];
    out.config = this.space.internConfig(world, history);
    return world.inFlight
      .filter(({ lost }) => lost === '')
      .map((sent) => (this.space.messages.all[sent.id] === sent ? sent.id : this.space.internMessage(sent)));
  }

  get bytes(): number {
    return this.verdicts.bytes + this.verdictHistories.bytes + this.edges.bytes;
  }
}
