/**
 * Breadth-first search, one engine action per step. Visited states are stored as 64-bit hashes. Each records its parent
 * and the step that reached it, so that the engine can replay a counterexample.
 */
import type { Action } from '../../../../engine/action.ts';
import { firstDue, lies } from '../../../../engine/enabled.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Message, World } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { after } from '../../../../simulator/drivers/run.ts';
import { type BudgetName, withOneMore } from './bounds.ts';
import { type ExhaustiveOptions, ExhaustiveSearch, inFlight } from './exhaustive.ts';
import { CRASH, DELIVER, DUPLICATE, FIRE, OTHER, RESTART, stepCode, stepKindOf } from './step-codes.ts';
import { Ints, HashSet } from './tables.ts';
import { isDeadEnd } from '../../../../simulator/drivers/dead-end.ts';

export interface BreadthFirstOptions extends ExhaustiveOptions {
  /**
   * Unless false, a delivery that changes nothing is skipped, because keeping the message in flight allows the same
   * futures, and deliveries to different nodes within a round are taken in one order, because they commute.
   */
  readonly reduced?: boolean;
  /** Whether to use symmetry reduction; default: as `reduced`. */
  readonly isSymmetric?: boolean;
}

/** A hard limit on messages in flight, regardless of the bounds. */
const MAX_FLIGHTS = 1024;

/** A queued state has a header (ordinal, config, budget usage, message count) followed by its messages. */
const HEAD = 4;

export class BreadthFirst extends ExhaustiveSearch {
  readonly model = 'per-message';
  private fingerprints = new HashSet();
  private readonly parents = new Ints();
  private readonly codes = new Ints();
  /** The frontier at the current depth and at the next. */
  private level = new Ints(2 ** 14);
  private next = new Ints(2 ** 14);
  private at = 0;
  /** The sorted ids of the messages in flight after the current step. */
  private readonly inFlightIds = new Int32Array(MAX_FLIGHTS);
  private readonly print = new Int32Array(2);
  /** Timer, crash and restart steps, cached by interned node state. */
  private readonly own = new Map<number, readonly number[]>();
  /** The state being expanded. `from` and `count` locate its messages in `level`. */
  private ordinal = 0;
  private config = 0;
  private budgetsUsed = 0;
  private from = 0;
  private count = 0;
  /** The number of messages in `inFlightIds`. */
  private length = 0;
  private readonly messagesBefore = (): readonly Message[] =>
    this.messagesIn(this.level.data, this.from, this.count);
  private readonly messagesAfter = (): readonly Message[] =>
    this.messagesIn(this.inFlightIds, 0, this.length);
  private isReduced: boolean;
  /** Whether a reduction has skipped a delivery, and whether a delivery has sent a message. */
  private hasSkipped = false;
  private hasAnswered = false;

  constructor(protocol: Protocol, from: Moment, options: BreadthFirstOptions) {
    const { setup, cuts, byzantine } = from.world;
    // Administrative commands, cut links and Byzantine behaviors refer to particular nodes.
    const isSymmetric =
      options.bounds.adminCommands === 0 &&
      cuts.every((bits) => bits === 0) &&
      Object.keys(byzantine).length === 0 &&
      !protocol.tolerates;
    const isReduced = options.reduced !== false;
    const symmetric =
      (options.isSymmetric ?? isReduced) && isSymmetric ? (protocol.symmetric?.(setup) ?? []) : [];
    super(protocol, from, options, { symmetric, batchesQuorums: false });
    this.isReduced = isReduced;
    this.begin();
  }

  get findsShortest(): boolean {
    return !this.hasSkipped || (!this.protocol.inRounds && !this.mayHaveMissed());
  }

  /**
   * Whether an assumption behind the skipped deliveries has failed. A skipped message counts against `flights`. A fixed
   * order within a round lengthens some runs, and hides those in which an answer overtakes an earlier message.
   */
  private mayHaveMissed(): boolean {
    const { limitedBy } = this;
    if (!this.hasSkipped) return false;
    return (
      limitedBy.has('flights') ||
      (this.protocol.inRounds === true && (this.hasAnswered || limitedBy.has('depth')))
    );
  }

  private begin(): void {
    this.fingerprints = new HashSet();
    this.parents.length = this.codes.length = this.next.length = this.queued = 0;
    this.limitedBy.clear();
    this.fill(this.space.startMessages);
    this.keep(this.space.startConfig, 0, -1, 0);
    this.depth = -1;
    if (!this.nextDepth()) this.ending = 'exhausted';
  }

  /** Distinct states visited, including the initial state. */
  get states(): number {
    return this.fingerprints.size;
  }

  /** States not yet expanded. */
  get waiting(): number {
    return this.queued + this.left;
  }

  private queued = 0;
  private left = 0;

  /** Approximate memory use. */
  get bytes(): number {
    const { fingerprints, parents, codes, level, next } = this;
    return [fingerprints, parents, codes, level, next].reduce(
      (sum, { bytes }) => sum + bytes,
      this.cachedBytes,
    );
  }

  protected expandNext(): boolean {
    const hasNext = this.at < this.level.length || this.nextDepth();
    if (this.mayHaveMissed()) {
      this.isReduced = this.hasSkipped = false;
      this.begin();
      return true;
    }
    if (hasNext) this.expand();
    return hasNext;
  }

  /** Advances to the next depth. Returns false if it is empty or beyond the bound. */
  private nextDepth(): boolean {
    if (this.next.length === 0 || this.depth + 1 >= this.options.bounds.depth) {
      if (this.next.length === 0 || this.depth + 1 === this.options.bounds.depth) this.depth += 1;
      if (this.next.length > 0) this.limitedBy.add('depth');
      return false;
    }
    [this.level, this.next] = [this.next, this.level];
    this.next.length = 0;
    this.at = 0;
    this.depth += 1;
    this.left = this.queued;
    this.queued = 0;
    return true;
  }

  /** Queues the state with the messages in `inFlightIds`, if it is new. `parent` is -1 for the initial state. */
  private keep(config: number, budgetsUsed: number, parent: number, code: number): void {
    const { space, inFlightIds, length, print } = this;
    space.hashes.hashInto(print, config, inFlightIds, length, budgetsUsed);
    if (!this.fingerprints.add(print[0]!, print[1]!)) return;
    const { next } = this;
    this.parents.push(parent);
    this.codes.push(code);
    next.makeRoom(HEAD + length);
    let { length: at } = next;
    const { data } = next;
    data[at++] = this.parents.length - 1;
    data[at++] = config;
    data[at++] = budgetsUsed;
    data[at++] = length;
    for (let i = 0; i < length; i++) data[at++] = inFlightIds[i]!;
    next.length = at;
    this.queued += 1;
  }

  /** Generates all successors of the next queued state. */
  private expand(): void {
    const { data } = this.level;
    this.ordinal = data[this.at]!;
    this.config = data[this.at + 1]!;
    this.budgetsUsed = data[this.at + 2]!;
    this.count = data[this.at + 3]!;
    this.from = this.at + HEAD;
    this.at = this.from + this.count;
    this.left -= 1;
    const arrives = this.deliver();
    // Within a round timers wait for all messages.
    if (!arrives || !this.protocol.inRounds) this.fire();
    if (this.protocol.faults) this.ownFaults(this.protocol.faults(this.world()));
    else {
      this.crashAndRestart();
      this.duplicate();
      if (this.protocol.tolerates && this.mayUse(this.budgetsUsed, 'lies'))
        this.ownFaults(lies(this.protocol, this.world()));
    }
    this.ask('requests');
    this.ask('adminCommands');
  }

  /** The state being expanded, in the engine's representation. */
  private world(): World {
    return this.space.worldOf(this.config, this.messagesBefore);
  }

  /** Tries each delivery. Returns whether any is possible. */
  private deliver(): boolean {
    const { space, from, count, config } = this;
    const { data } = this.level;
    const rounds = this.protocol.inRounds === true;
    const onlyTo = rounds && this.isReduced ? this.firstAddressee() : -1;
    let arrives = false;
    for (let i = 0; i < count; i++) {
      const message = data[from + i]!;
      if (i > 0 && data[from + i - 1] === message) continue;
      const slot = space.addressees.data[message]!;
      if (!rounds && !space.nodeAt(config, slot).up) continue;
      arrives = true;
      if (onlyTo >= 0 && slot !== onlyTo) {
        this.hasSkipped = true;
        continue;
      }
      const code = stepCode(DELIVER, message);
      this.step(slot, code, this.budgetsUsed, i);
    }
    return arrives;
  }

  private firstAddressee(): number {
    let first = Infinity;
    for (let i = 0; i < this.count; i++)
      first = Math.min(first, this.space.addressees.data[this.level.data[this.from + i]!]!);
    return first;
  }

  /** Tries each timer; in synchronous rounds, only the earliest. */
  private fire(): void {
    const due = this.protocol.inRounds ? firstDue(this.world().nodes) : undefined;
    for (let slot = 0; slot < this.space.size; slot++) {
      for (const code of this.ownSteps(slot)) {
        if (stepKindOf(code) !== FIRE || (due !== undefined && this.dueAt(slot, code) > due)) continue;
        this.step(slot, code, this.budgetsUsed);
      }
    }
  }

  private dueAt(slot: number, code: number): number {
    const action = this.steps.actionOf(code);
    const { timers } = this.space.nodeAt(this.config, slot);
    return action.kind === 'fire' ? timers[action.timer]!.dueAt : Infinity;
  }

  private crashAndRestart(): void {
    const mayCrash = this.mayCrash(this.config, this.budgetsUsed);
    const { bounds } = this.options;
    for (let slot = 0; slot < this.space.size; slot++) {
      for (const code of this.ownSteps(slot)) {
        const kind = stepKindOf(code);
        if (kind === FIRE || (kind === CRASH && !mayCrash)) continue;
        this.step(
          slot,
          code,
          kind === CRASH ? withOneMore(this.budgetsUsed, 'crashes', bounds) : this.budgetsUsed,
        );
      }
    }
  }

  /** A node's timer, crash and restart steps, which depend only on its own state. */
  private ownSteps(slot: number): readonly number[] {
    const { space, config } = this;
    const number = space.nodeIdAt(config, slot);
    const known = this.own.get(number);
    if (known) return known;
    const { up, timers } = space.nodeAt(config, slot);
    const codes = up
      ? [...Object.keys(timers).map((timer) => this.steps.fireCode(slot, timer)), stepCode(CRASH, slot)]
      : [stepCode(RESTART, slot)];
    this.own.set(number, codes);
    return codes;
  }

  /**
   * Tries one turn. `gone` is the index of the consumed message, or -1. `budgetsUsed` is the budget usage after
   * the step.
   */
  private step(slot: number, code: number, budgetsUsed: number, gone = -1): void {
    const { inFlightIds, config, from, count } = this;
    const turn = this.turns.turnOf(config, slot, code);
    if (turn < 0) return;
    this.tried += 1;
    // Remove the delivered message and insert the sent ones, keeping the bag sorted.
    const { data } = this.level;
    let length = 0;
    for (let i = 0; i < count; i++) if (i !== gone) inFlightIds[length++] = data[from + i]!;
    const { sent } = this.turns;
    const to = this.turns.sendsTo(turn);
    for (let k = this.turns.sendsFrom(turn); k < to; k++) {
      const message = sent[k]!;
      let at = length++;
      while (at > 0 && inFlightIds[at - 1]! > message) {
        inFlightIds[at] = inFlightIds[at - 1]!;
        at -= 1;
      }
      inFlightIds[at] = message;
    }
    if (gone >= 0 && length >= count) this.hasAnswered = true;
    if (this.isTooMany(length)) return;
    this.length = length;
    const { successor } = this;
    this.transitions.applyTurn(config, turn, this.messagesBefore, this.messagesAfter, successor);
    // If the delivery changed nothing, the state that keeps the message can reach all the same states.
    const isIdle = successor.config === config && length === count - 1 && successor.broken === undefined;
    if (isIdle && this.isReduced && !this.protocol.inRounds) this.hasSkipped = true;
    else this.arrive(budgetsUsed, code);
  }

  private isTooMany(messages: number): boolean {
    if (messages <= this.options.bounds.flights && messages <= MAX_FLIGHTS) return false;
    this.limitedBy.add('flights');
    return true;
  }

  /** Reports a successor's violation, or queues it if it is new and within the bounds. */
  private arrive(budgetsUsed: number, code: number): void {
    const { successor, ordinal } = this;
    if (this.find) return;
    if (successor.broken !== undefined) {
      this.find = this.counterexample(code, successor.broken);
      if (this.find) return;
      this.dropped += 1;
    }
    if (this.space.epochOf(successor.config) > this.options.bounds.epoch) this.limitedBy.add('epoch');
    else this.keep(successor.config, budgetsUsed, ordinal, code);
  }

  /** Tries duplicating each message, if the budget allows. */
  private duplicate(): void {
    const { inFlightIds, from, count, successor } = this;
    const { bounds } = this.options;
    const { data } = this.level;
    if (!this.mayUse(this.budgetsUsed, 'duplicates') || this.isTooMany(count + 1)) return;
    for (let twin = 0; twin < count; twin++) {
      const message = data[from + twin]!;
      if (twin > 0 && data[from + twin - 1] === message) continue;
      const code = stepCode(DUPLICATE, message);
      this.tried += 1;
      for (let i = 0; i < count; i++) inFlightIds[i + (i > twin ? 1 : 0)] = data[from + i]!;
      inFlightIds[twin + 1] = message;
      this.coverage.faults.add('duplication');
      this.length = count + 1;
      successor.config = this.config;
      successor.broken = undefined;
      this.arrive(withOneMore(this.budgetsUsed, 'duplicates', bounds), code);
    }
  }

  /** Tries each request or administrative command, if the budget allows. */
  private ask(account: 'requests' | 'adminCommands'): void {
    const { bounds } = this.options;
    for (const code of this.commandsAt(this.config, this.budgetsUsed, account))
      this.step(this.steps.slotOf(code), code, withOneMore(this.budgetsUsed, account, bounds));
  }

  /** Tries Byzantine and protocol-specific faults, by running them on the engine. */
  private ownFaults(offered: readonly Action[]): void {
    const { successor } = this;
    const { bounds } = this.options;
    for (const action of offered) {
      const account = accountOf(action);
      if (account !== undefined && !this.mayUse(this.budgetsUsed, account)) continue;
      const code = this.steps.actionCode(OTHER, action);
      this.tried += 1;
      const flights = this.transitions.performUncached(this.config, this.messagesBefore(), action, successor);
      if (this.isTooMany(flights.length)) continue;
      this.fill(flights);
      this.arrive(account ? withOneMore(this.budgetsUsed, account, bounds) : this.budgetsUsed, code);
    }
  }

  private fill(messages: readonly number[]): void {
    this.inFlightIds.set(messages.toSorted((a, b) => a - b));
    this.length = messages.length;
  }

  private messagesIn(data: Int32Array, from: number, count: number): readonly Message[] {
    const { all } = this.space.messages;
    return Array.from({ length: count }, (_, i) => all[data[from + i]!]!);
  }

  /** The path to the current state and one step further; undefined if the engine does not reproduce the violation. */
  private counterexample(last: number, property: string): ExhaustiveSearch['find'] {
    const codes = [last];
    for (let at = this.ordinal; this.parents.data[at]! >= 0; at = this.parents.data[at]!)
      codes.unshift(this.codes.data[at]!);
    // The search holds the clock still, so rules that read it may need a replay in which no time passes.
    for (const pause of [1, 0]) {
      let moment = this.first;
      const actions = [...this.prefix];
      for (const code of codes) {
        let action = this.steps.actionOf(code);
        if ('message' in action) {
          const flight = inFlight(moment.world, this.space.messages.all[action.message]!);
          if (!flight) break;
          action = { ...action, message: flight.id };
        }
        try {
          moment = after(this.protocol, moment, action, 'user', moment.world.now + pause);
        } catch (error) {
          if (!isDeadEnd(error, moment)) throw error;
          break;
        }
        actions.push(action);
      }
      if (moment.broken.some((one) => one.property === property)) return { actions, property };
    }
    return undefined;
  }
}

/** The budget that a fault uses, if any. */
function accountOf({ kind }: Action): BudgetName | undefined {
  switch (kind) {
    case 'crash':
      return 'crashes';
    case 'duplicate':
      return 'duplicates';
    case 'drop':
    case 'lose':
    case 'cut':
      return 'losses';
    case 'turn':
    case 'tamper':
    case 'forge':
    case 'delay':
      return 'lies';
    default:
      return undefined;
  }
}
