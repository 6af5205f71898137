/**
 * Breadth-first search in which the network is the set of all messages ever sent. Any of them may be received at any
 * time, any number of times, or never. A state with more messages can do everything that one with fewer can, so:
 *
 * - a step that changes no node, such as a retransmission, is taken at once and creates no state of its own;
 * - a state is skipped if a stored state has the same nodes and at least the same messages;
 * - a node receives a whole quorum of signed statements in one step.
 *
 * This allows more than the engine does, so a violation counts only after the engine has reproduced it.
 */
import type { Action } from '../../../../engine/action.ts';
import { forgeries } from '../../../../engine/enabled.ts';
import { contentHash, ProtocolError } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { isCut, type Message, type World } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { corruptionsOf } from '../random/byzantine.ts';
import { withOneMore } from './bounds.ts';
import { type ExhaustiveOptions, ExhaustiveSearch } from './exhaustive.ts';
import { Inboxes } from './inboxes.ts';
import { type AbstractStep, reproduce } from './reproduce.ts';
import { CRASH, stepCode } from './step-codes.ts';
import { Ints, Pairs } from './tables.ts';
import { LANES, SPONTANEOUS, TurnTable } from './turn-table.ts';

/** Whether some rule waits for a quorum of signed statements. */
const hasStatements = ({ kinds }: Protocol): boolean =>
  Object.values(kinds).some(({ rules }) =>
    Object.values(rules).some(({ stimulus }) => stimulus.on === 'enough'),
  );

/** It needs an asynchronous network, and Byzantine behavior that can be written as a list of messages. */
export const canUseMessageSet = (protocol: Protocol, world: World): boolean =>
  hasStatements(protocol) &&
  !protocol.inRounds &&
  !protocol.faults &&
  world.nodes.every(({ other }) => !other) &&
  (!protocol.tolerates || protocol.adversary?.forgery?.suggest !== undefined);

/** The fields of a stored state. One inbox for each lane follows them. */
const CONFIG = 0;
const BUDGETS = 1;
/** The state it was reached from, or -1 for a root. */
const PARENT = 2;
/** The turn that reached it, or which root it is. */
const TURN = 3;
/** The previous state with the same configuration and accounts, or -1. */
const SIBLING = 4;
/** 1 if another state of the same depth subsumes it. */
const SKIPPED = 5;
const INBOXES = 6;

/** The inbox in one of a node's lanes. One lane beyond the last stands for its timers. */
const inboxAt = (inboxes: Int32Array, slot: number, lane: number): number =>
  lane < LANES ? inboxes[slot * LANES + lane]! : SPONTANEOUS;

export interface MessageSetOptions extends ExhaustiveOptions {
  /**
   * States with the same nodes are merged into one that has the messages of both. That is far quicker and loses no run,
   * but it adds impossible ones and keeps no paths. So it can only show safety: it gives up at the first violation.
   */
  readonly merges?: boolean;
}

export class MessageSetSearch extends ExhaustiveSearch {
  readonly model = 'message-set';
  readonly findsShortest = false;
  private readonly inboxes = new Inboxes();
  private readonly rows = new Ints();
  private readonly width = INBOXES + this.space.size * LANES;
  /** By configuration and accounts, where `newest` has the head of the list of siblings. */
  private readonly families = new Pairs();
  private readonly newest = new Ints();
  private readonly table = new TurnTable(this.space, this.steps, this.turns, this.inboxes);
  private readonly merges: boolean;
  /** For each root, the actions that make its nodes Byzantine. */
  private readonly roots: readonly (readonly Action[])[];
  /** The inboxes before and after the transition being taken. */
  private readonly source = new Int32Array(this.space.size * LANES);
  private readonly target = new Int32Array(this.space.size * LANES);
  private readonly messagesBefore = (): readonly Message[] => this.messagesIn(this.source);
  private readonly messagesAfter = (): readonly Message[] => this.messagesIn(this.target);
  /** States are named by their offset in `rows`: the next to expand, and the first of the next depth. */
  private next = 0;
  private nextLevel = 0;

  constructor(protocol: Protocol, from: Moment, options: MessageSetOptions) {
    super(protocol, from, options, { symmetric: [], batchesQuorums: true });
    this.merges = options.merges ?? false;
    this.coverage.faults.add('duplication');
    this.roots = [[], ...(options.bounds.lies > 0 ? corruptionsOf(protocol, from.world) : [])];
    this.roots.forEach((actions, root) => {
      const { world, history } = this.play(this.first, actions);
      this.loadRoot();
      this.keep(this.space.internConfig(world, history), 0, -1, root);
    });
    this.nextLevel = this.rows.length;
  }

  get states(): number {
    return this.rows.length / this.width;
  }

  get waiting(): number {
    return (this.rows.length - this.next) / this.width;
  }

  get bytes(): number {
    const { rows, families, newest, inboxes, table } = this;
    return [rows, families, newest, inboxes, table].reduce((sum, { bytes }) => sum + bytes, this.cachedBytes);
  }

  protected expandNext(): boolean {
    if (this.next === this.nextLevel) {
      this.depth += 1;
      this.nextLevel = this.rows.length;
    }
    if (this.waiting === 0) return false;
    if (this.depth >= this.options.bounds.depth) {
      this.limitedBy.add('depth');
      return false;
    }
    const state = this.next;
    this.next += this.width;
    try {
      if (this.rows.data[state + SKIPPED] === 0) this.expand(state);
    } catch (error) {
      // A merged state may be one that no rule was written for.
      if (!this.merges || error instanceof ProtocolError) throw error;
      this.dropped += 1;
    }
    return !this.merges || this.dropped === 0;
  }

  private expand(state: number): void {
    const { space } = this;
    const { bounds } = this.options;
    const config = this.rows.data[state + CONFIG]!;
    const budgetsUsed = this.rows.data[state + BUDGETS]!;
    this.load(state);
    if (this.merges) {
      this.target.set(this.source);
      this.saturate(config);
      this.source.set(this.target);
      this.rows.data.set(this.target, state + INBOXES);
    }
    const mayCrash = this.mayCrash(config, budgetsUsed);
    for (let slot = 0; slot < space.size; slot++) {
      for (let lane = 0; lane <= LANES; lane++)
        for (const turn of this.table.turnsOf(config, slot, inboxAt(this.source, slot, lane)).all)
          this.step(state, turn, budgetsUsed);
      if (mayCrash && space.nodeAt(config, slot).up)
        this.step(
          state,
          this.turns.turnOf(config, slot, stepCode(CRASH, slot)),
          withOneMore(budgetsUsed, 'crashes', bounds),
        );
    }
    for (const account of ['requests', 'adminCommands'] as const)
      for (const code of this.commandsAt(config, budgetsUsed, account))
        this.step(
          state,
          this.turns.turnOf(config, this.steps.slotOf(code), code),
          withOneMore(budgetsUsed, account, bounds),
        );
    if (this.mayUse(budgetsUsed, 'lies')) this.receiveForgeries(state, config, budgetsUsed);
  }

  /** A constructed message is sent only in the step in which its receiver acts on it, and then counts as one lie. */
  private receiveForgeries(state: number, config: number, budgetsUsed: number): void {
    const { inboxes } = this;
    const offered = [...this.forgeriesAt(config).keys()];
    if (offered.length === 0) return;
    this.coverage.faults.add('byzantine');
    const byLane: number[][] = Array.from(this.source, () => []);
    for (const message of offered) byLane[this.table.laneOf(message)]!.push(message);
    for (const [lane, messages] of byLane.entries()) {
      if (messages.length === 0) continue;
      const extended = inboxes.withAll(this.source[lane]!, messages);
      for (const turn of this.table.turnsOf(config, Math.floor(lane / LANES), extended).all) {
        const forged = this.forgedIn(turn);
        if (forged.length === 0 || this.turns.isIgnored(turn)) continue;
        let used = budgetsUsed;
        let paid = 0;
        for (; paid < forged.length && this.mayUse(used, 'lies'); paid++)
          used = withOneMore(used, 'lies', this.options.bounds);
        if (paid === forged.length) this.step(state, turn, used, forged);
      }
    }
  }

  /** What the Byzantine nodes can construct in the loaded state: the action that sends each message, by its number. */
  private forgeriesAt(config: number): ReadonlyMap<number, Action> {
    const found = new Map<number, Action>();
    const lazy = this.space.worldOf(config, this.messagesBefore);
    for (const from of Object.keys(lazy.byzantine)) {
      const world = { ...lazy, inFlight: lazy.inFlight };
      for (const { text, body, signed, to: receivers } of forgeries(this.protocol, world, from)) {
        const hash = contentHash(body);
        for (const to of receivers) {
          if (isCut(world, from, to)) continue;
          const message: Message = { id: 0, from, to, body, sentAt: 0, endsAt: 0, lost: '' };
          found.set(this.space.internMessage(signed ? { ...message, signed } : message, hash), {
            kind: 'forge',
            node: from,
            to,
            text,
          });
        }
      }
    }
    return found;
  }

  /** The messages that a turn receives although the loaded state does not have them. */
  private forgedIn(turn: number): readonly number[] {
    const { turns, inboxes, source } = this;
    return turns
      .receivedIn(turn)
      .filter((message) => !inboxes.messagesIn(source[this.table.laneOf(message)]!).includes(message));
  }

  private step(state: number, turn: number, budgetsUsed: number, forged?: readonly number[]): void {
    if (turn < 0 || this.find) return;
    if (this.turns.epochAfter(turn) > this.options.bounds.epoch) {
      this.limitedBy.add('epoch');
      return;
    }
    const { successor } = this;
    const config = this.rows.data[state + CONFIG]!;
    this.tried += 1;
    const hasSent = this.apply(turn, forged);
    this.transitions.applyTurn(config, turn, this.messagesBefore, this.messagesAfter, successor);
    const { config: reached, broken } = successor;
    if (broken !== undefined) {
      if (!this.merges) this.find = this.counterexample(state, turn, broken);
      if (this.find) return;
      this.dropped += 1;
      this.load(state);
      this.apply(turn, forged);
    }
    if (reached === config && !hasSent && budgetsUsed === this.rows.data[state + BUDGETS]) return;
    this.keep(reached, budgetsUsed, state, turn);
  }

  private load(state: number): void {
    this.source.set(this.rows.data.subarray(state + INBOXES, state + this.width));
  }

  private loadRoot(): void {
    this.target.fill(0);
    for (const message of this.space.startMessages) this.post(message);
  }

  /** Sets `target` to the inboxes after a turn from the loaded state; true if the turn sent something new. */
  private apply(turn: number, forged: readonly number[] | undefined): boolean {
    this.target.set(this.source);
    if (forged) for (const message of forged) this.post(message);
    return this.send(turn);
  }

  private send(turn: number): boolean {
    let isNew = false;
    for (let i = this.turns.sendsFrom(turn), end = this.turns.sendsTo(turn); i < end; i++)
      isNew = this.post(this.turns.sent[i]!) || isNew;
    return isNew;
  }

  private sendsNews(turn: number): boolean {
    for (let i = this.turns.sendsFrom(turn), end = this.turns.sendsTo(turn); i < end; i++) {
      const inbox = this.target[this.table.laneOf(this.turns.sent[i]!)]!;
      if (this.inboxes.with(inbox, this.turns.sent[i]!) !== inbox) return true;
    }
    return false;
  }

  private post(message: number): boolean {
    const lane = this.table.laneOf(message);
    const before = this.target[lane]!;
    this.target[lane] = this.inboxes.with(before, message);
    return this.target[lane] !== before;
  }

  /** Takes the turns that only add messages to `target`, and returns those that added any. */
  private saturate(config: number): readonly number[] {
    const { space, successor } = this;
    const taken: number[] = [];
    // The limit stops nodes that answer each other for ever. What is left over is taken as ordinary steps.
    for (let before = -1; taken.length > before && taken.length < 64;) {
      before = taken.length;
      for (let slot = 0; slot < space.size; slot++)
        for (let lane = 0; lane <= LANES; lane++)
          for (const turn of this.table.turnsOf(config, slot, inboxAt(this.target, slot, lane)).resends) {
            if (!this.sendsNews(turn)) continue;
            this.transitions.applyTurn(config, turn, this.messagesAfter, this.messagesAfter, successor);
            if (successor.config === config && successor.broken === undefined && this.send(turn))
              taken.push(turn);
          }
    }
    return taken;
  }

  /** Stores the state with the inboxes in `target`, unless a stored state subsumes it. */
  private keep(config: number, budgetsUsed: number, parent: number, turn: number): void {
    const { rows, newest, target } = this;
    let family = this.families.get(config, budgetsUsed);
    if (family < 0) {
      family = newest.length;
      newest.push(-1);
      this.families.set(config, budgetsUsed, family);
    }
    const head = newest.data[family]!;
    if (!(this.merges ? this.merge(head) : this.subsume(head, config))) return;
    newest.data[family] = rows.length;
    for (const value of [config, budgetsUsed, parent, turn, head, 0]) rows.push(value);
    rows.makeRoom(target.length);
    rows.data.set(target, rows.length);
    rows.length += target.length;
  }

  /** Merges `target` with its newest sibling. True if the result must be stored and expanded as a new state. */
  private merge(sibling: number): boolean {
    if (sibling < 0) return true;
    const { target, inboxes } = this;
    const { data } = this.rows;
    let hasGrown = false;
    for (let lane = 0; lane < target.length; lane++) {
      const stored = data[sibling + INBOXES + lane]!;
      if (stored === target[lane]) continue;
      target[lane] = inboxes.union(stored, target[lane]!);
      hasGrown ||= target[lane] !== stored;
    }
    if (!hasGrown || sibling < this.next) return hasGrown;
    data.set(target, sibling + INBOXES);
    return false;
  }

  /** False if a sibling subsumes `target`. Otherwise saturates it, and marks the siblings that it subsumes. */
  private subsume(head: number, config: number): boolean {
    const { target, inboxes } = this;
    const { data } = this.rows;
    for (let other = head; other >= 0; other = data[other + SIBLING]!) {
      let lane = 0;
      while (lane < target.length && inboxes.isSubset(target[lane]!, data[other + INBOXES + lane]!)) lane++;
      if (lane === target.length) return false;
    }
    this.saturate(config);
    // Only states of the same depth may be skipped, or the depth bound would cut off their successors too early.
    for (let other = head; other >= this.nextLevel; other = data[other + SIBLING]!)
      if (target.every((inbox, lane) => inboxes.isSubset(data[other + INBOXES + lane]!, inbox)))
        data[other + SKIPPED] = 1;
    return true;
  }

  private messagesIn(inboxes: Int32Array): readonly Message[] {
    const { all } = this.space.messages;
    return [...inboxes]
      .flatMap((inbox) => this.inboxes.messagesIn(inbox).map((message) => all[message]!))
      .filter(({ from, to, signed }) => from !== to || !signed);
  }

  /** Rebuilds the path to a violating turn, with the retransmissions and forgeries that were not stored. */
  private counterexample(last: number, violating: number, property: string): ExhaustiveSearch['find'] {
    const { space } = this;
    const { data } = this.rows;
    const path: number[] = [];
    for (let state = last; state >= 0; state = data[state + PARENT]!) path.unshift(state);
    const steps: AbstractStep[] = this.roots[data[path[0]! + TURN]!]!.map((action) => ({ action }));
    const record = (turn: number): void => {
      const receives = this.turns.receivedIn(turn).map((message) => space.messages.all[message]!);
      steps.push(receives.length > 0 ? { receives } : { action: this.turns.actionIn(turn) });
    };
    this.loadRoot();
    path.forEach((state, i) => {
      const config = data[state + CONFIG]!;
      this.saturate(config).forEach(record);
      this.load(state);
      const turn = state === last ? violating : data[path[i + 1]! + TURN]!;
      const forged = this.forgedIn(turn);
      for (const message of forged) steps.push({ action: this.forgeriesAt(config).get(message)! });
      record(turn);
      this.apply(turn, forged);
    });
    const actions = reproduce(this.protocol, this.first, steps, property);
    return actions && { actions: [...this.prefix, ...actions], property };
  }
}
