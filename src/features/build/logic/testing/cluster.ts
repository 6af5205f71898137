/**
 * The servers of one test run. A test either lets time pass, or chooses each step as the adversary. The properties are
 * checked after every step, and a violation ends the test. After a step that only breaks a lemma, the test goes on,
 * because it may reach the harm.
 */
import type { Records } from '../../../../api/handlers/types.ts';
import { monitored } from '../../../../simulator/drivers/monitor.ts';
import { momentFor } from '../../../../simulator/drivers/paced.ts';
import { Rng } from '../../../checker/logic/rng.ts';
import { act, latest, type Run, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { type Action, partitionLinks } from '../../../../engine/action.ts';
import { due } from '../../../../engine/enabled.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import {
  findInFlight,
  type Message,
  type Node,
  type NodeId,
  nodeOf,
  type World,
} from '../../../../engine/world.ts';

/** Ends a test. Without a sentence, a property was violated. */
export class TestFailed extends Error {
  /** The moment from which the reader should watch. */
  readonly since: number;
  /** Whether a message since then should have ended the wait. */
  readonly shouldHelp: (message: Message) => boolean;

  constructor(says: string, since: number, shouldHelp: TestFailed['shouldHelp'] = () => false) {
    super(says);
    this.shouldHelp = shouldHelp;
    this.since = since;
  }
}

/** Ends a test whose situation this program cannot be brought into. That is no verdict. */
export class Unreachable extends Error {}

/** These end an exchange among servers that never fall silent, and a run whose timers are far too short. */
const MOST_DELIVERIES = 200;
const MOST_EVENTS = 60_000;

/** The least time that counts as one timeout, so that a few round trips fit into it. */
const SHORTEST_TIMEOUT = 300;

/** A timer's length is the difference of two times, which is inexact by less than this many ms. */
const ROUNDING = 0.001;

export const startOf = (protocol: Protocol, size: number, seed: number): Run =>
  monitored(startRun(protocol, setupOf(protocol, { nodes: { server: size }, seed })));

export class TestCluster {
  readonly run: Run;
  readonly ids: readonly NodeId[];
  readonly majority: number;
  readonly rng: Rng;
  /** Names the timer of a server that does not expire while time passes. */
  suspended: ((server: Node) => string | undefined) | undefined;
  /** The length of a timeout that the program counts in ticks, in ms. */
  countedTimeout = 0;
  /** How many more deliveries an exchange may take, because the logs are long. */
  extraDeliveries = 0;
  /** The lengths in the program's `timers`, in ms. */
  private readonly declared: Readonly<Record<string, { readonly min: number; readonly max: number }>>;

  constructor(protocol: Protocol, size: number, seed: number) {
    this.run = startOf(protocol, size, seed);
    this.ids = this.world.setup.cluster.ids;
    this.majority = (size >> 1) + 1;
    const timers = protocol.kinds.server!.timers({});
    this.declared = Object.fromEntries(
      Object.entries(timers).map(([name, ms]) => [name, typeof ms === 'number' ? { min: ms, max: ms } : ms]),
    );
    this.rng = new Rng(seed);
  }

  get world(): World {
    return latest(this.run).world;
  }

  /** The length of the program's longest timer, declared or running, in ms. Deadlines are multiples of it. */
  get timeout(): number {
    const lengths = Object.entries(this.declared).flatMap(([name, { max }]) => [
      max,
      ...this.ownLengthsOf(name),
    ]);
    return Math.max(SHORTEST_TIMEOUT, this.countedTimeout, ...lengths);
  }

  /** The shortest length of a timer, in ms. Lengths that the program has passed to `setTimer` take precedence. */
  shortest(timer: string): number {
    const own = this.ownLengthsOf(timer);
    return own.length > 0 ? Math.min(...own) : this.declared[timer]!.min;
  }

  /** The servers that have not crashed. */
  get running(): readonly NodeId[] {
    return this.world.nodes.filter(({ up }) => up).map(({ id }) => id);
  }

  stateOf(id: NodeId): Records {
    return nodeOf(this.world, id).state as Records;
  }

  others(...ids: readonly NodeId[]): readonly NodeId[] {
    return this.ids.filter((id) => !ids.includes(id));
  }

  take(action: Action, at = momentFor(action, this.world)): void {
    const { broken, index } = act(this.run, action, 'user', at);
    if (broken.length > 0) throw new TestFailed('', index);
    if (index > MOST_EVENTS)
      this.fail(
        `The run took more than ${MOST_EVENTS.toLocaleString('en')} steps. Is a timer much too short?`,
        0,
      );
  }

  fail(says: string, since = latest(this.run).index): never {
    throw new TestFailed(says, since);
  }

  command(node: NodeId, command: string): void {
    this.take({ kind: 'command', node, command });
  }

  crash(...nodes: readonly NodeId[]): void {
    for (const node of nodes) this.take({ kind: 'crash', node });
  }

  /** A running server crashes first. */
  restart(...nodes: readonly NodeId[]): void {
    this.crash(...nodes.filter((node) => this.running.includes(node)));
    for (const node of nodes) this.take({ kind: 'restart', node });
  }

  /** Separates the groups from each other, and from the remaining servers. */
  partition(...groups: readonly (readonly NodeId[])[]): void {
    this.heal();
    this.take({ kind: 'cut', links: partitionLinks([...groups, this.others(...groups.flat())]) });
  }

  heal(): void {
    if (this.world.cuts.some((bits) => bits !== 0)) this.take({ kind: 'heal' });
  }

  /** Makes the network lose, repeat and reorder messages, or restores it. */
  setUnreliable(isUnreliable: boolean): void {
    const unreliable = { latencyMin: 5, latencyMax: 70, loss: 0.25, duplication: 0.15 };
    this.take({ kind: 'network', ...(isUnreliable ? unreliable : this.run.protocol.network) });
  }

  /** Lets up to `timeouts` pass, and returns whether the condition came to hold. */
  wait(timeouts: number, condition: () => boolean = () => false): boolean {
    const end = this.world.now + timeouts * this.timeout;
    while (!condition()) {
      const next = due(this.withoutSuspended());
      if (!next || next.at > end) return false;
      this.take(next.action, next.at);
    }
    return true;
  }

  /** Fails unless `problem` returns nothing within `timeouts`. It receives the time limit in words. */
  expectWithin(
    timeouts: number,
    problem: (limit: string) => string | undefined,
    shouldHelp: TestFailed['shouldHelp'] = () => true,
  ): void {
    const since = latest(this.run).index;
    const limit = this.inWords(timeouts);
    if (!this.wait(timeouts, () => problem(limit) === undefined))
      throw new TestFailed(problem(limit)!, since, shouldHelp);
  }

  /** Fails as soon as `problem` returns a sentence within `timeouts`. */
  expectNever(timeouts: number, problem: () => string | undefined): void {
    if (this.wait(timeouts, () => problem() !== undefined)) this.fail(problem()!);
  }

  inWords(timeouts: number): string {
    return `${Number(((timeouts * this.timeout) / 1000).toFixed(1))} s`;
  }

  timersOf(id: NodeId): readonly string[] {
    return Object.keys(nodeOf(this.world, id).timers);
  }

  /** A timer expires now, if it is running. */
  timeOut(node: NodeId, timer: string): void {
    if (this.timersOf(node).includes(timer)) this.take({ kind: 'fire', node, timer });
  }

  /** The messages in flight from one server to another, oldest first. */
  messages(from: NodeId, to: NodeId): readonly Message[] {
    return this.world.inFlight
      .filter((one) => one.from === from && one.to === to && one.lost === '')
      .sort((a, b) => a.id - b.id);
  }

  /** Delivers those of the messages that are still in flight. */
  deliver(messages: readonly Message[]): void {
    for (const { id } of messages)
      if (findInFlight(this.world, id)) this.take({ kind: 'deliver', message: id });
  }

  /** Takes some steps, and returns the messages that they have put in flight from one server to another. */
  sentDuring(from: NodeId, to: NodeId, steps: () => void): readonly Message[] {
    const since = this.world.now;
    steps();
    return this.messages(from, to).filter(({ sentAt }) => sentAt > since);
  }

  duplicate(messages: readonly Message[]): void {
    for (const { id } of messages) this.take({ kind: 'duplicate', message: id });
  }

  /**
   * Takes some first steps, and delivers what they cause within the group until it is quiet or `until` holds. All other
   * messages stay in flight, for a later delivery.
   */
  exchange(group: readonly NodeId[], begin: () => void, until: () => boolean = () => false): void {
    const since = this.world.now;
    begin();
    for (let count = 0; count < MOST_DELIVERIES + this.extraDeliveries && !until(); count++) {
      const messages = this.world.inFlight.filter(
        ({ from, to, sentAt, lost }) =>
          sentAt > since && lost === '' && group.includes(from) && group.includes(to),
      );
      // A server that sends to itself then behaves like one that calls its own handler.
      const message = messages.find(({ from, to }) => from === to) ?? messages[0];
      if (!message) return;
      this.deliver([message]);
    }
  }

  dropAll(): void {
    for (const { id } of this.world.inFlight) this.take({ kind: 'drop', message: id }, this.world.now);
  }

  /** The lengths with which this timer is running, where they lie outside its declared range. */
  private ownLengthsOf(name: string): readonly number[] {
    const { min, max } = this.declared[name]!;
    return this.world.nodes
      .flatMap(({ timers: { [name]: timer } }) => (timer ? [timer.dueAt - timer.startedAt] : []))
      .filter((ms) => ms < min - ROUNDING || ms > max + ROUNDING);
  }

  private withoutSuspended(): World {
    const { world, suspended } = this;
    if (suspended === undefined) return world;
    const nodes = world.nodes.map((node) => {
      const { [suspended(node) ?? '']: _, ...timers } = node.timers;
      return { ...node, timers };
    });
    return { ...world, nodes };
  }
}

/** A bare majority that consists of these servers, and of S4 on five. S5 then takes no part. */
export const quorum = (c: TestCluster, ...ids: readonly NodeId[]): readonly NodeId[] => [
  ...ids,
  ...c.ids.slice(3, 4),
];
