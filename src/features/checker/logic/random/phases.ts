/**
 * Chooses faults per phase instead of per message. In a phase, one group of nodes is cut off from the rest, gets a
 * timeout or a request, and exchanges messages until it is quiet or interrupted. An election or a commit then costs a
 * few random choices instead of dozens. Messages that a phase holds back stay in flight and may arrive in a later one.
 */
import type { Action } from '../../../../engine/action.ts';
import { keepsLogs } from '../../../../engine/facts.ts';
import { type Message, type Node, type NodeId, nodeOf } from '../../../../engine/world.ts';
import { inject } from './byzantine.ts';
import { drawOldMessages } from './old-messages.ts';
import { drawGroup, leadersByEpoch } from './phase-groups.ts';
import { PhaseNetwork } from './phase-network.ts';
import type { PhaseRates } from './phase-rates.ts';
import type { Rng } from '../rng.ts';
import { receivedSinceRestart } from './trace.ts';
import type { Trial } from './trial.ts';
import { PhaseWorkload } from './workload.ts';

/** How many message types a node overhears, and how many of the latest messages of each. */
const OVERHEARD = { types: 4, each: 6 };

/** The most old messages that race with the answers to a timeout. */
const MAX_OVERTAKING = 6;

/** How often a waiting client retries, at most, to reach a given server. */
const MAX_RETRIES = 6;

export class FaultPhase {
  private readonly trial: Trial;
  private readonly rng: Rng;
  private readonly rates: PhaseRates;
  private readonly group: readonly NodeId[];
  private readonly hasLog: boolean;
  private readonly network: PhaseNetwork;
  private readonly workload: PhaseWorkload;

  constructor(trial: Trial, group: readonly NodeId[], rates: PhaseRates, rng: Rng) {
    this.trial = trial;
    this.rng = rng;
    this.rates = rates;
    this.group = group;
    this.hasLog = keepsLogs(trial.protocol.facts, trial.world);
    this.network = new PhaseNetwork(trial, group, rates, rng);
    this.workload = new PhaseWorkload(trial, group, rates, rng);
  }

  play(): void {
    const { trial, rng, rates, group } = this;
    const began = trial.moment;
    if (group.length < trial.world.nodes.length) trial.coverage.faults.add('partition');
    if (rng.chance(rates.crash)) this.reboot();
    for (const { id, up } of this.members()) if (!up) trial.take({ kind: 'restart', node: id });
    if (rng.chance(rates.stale)) this.releaseStale();
    if (rng.chance(rates.forge)) inject(trial, group, rng);
    if (trial.moment === began || rng.chance(0.5)) this.stimulate();
    if (rng.chance(rates.stale)) this.deliverStaleReplies(began.world.now);
    if (trial.moment === began) this.network.since = -1;
    // A crash may also strike between a step and the delivery of what it sent.
    if (rng.chance(rates.crash)) this.reboot();
    this.network.deliver();
    if (!rng.chance(rates.request)) return;
    // A new leader gets its first command while the interruption still lasts.
    do {
      this.workload.command();
    } while (rng.chance(0.3));
    this.network.deliver();
  }

  /** Delivers what was sent within the group after `since`, except for the `held` messages, without a new stimulus. */
  drain(since = -1, held: readonly number[] = []): void {
    this.network.since = since;
    this.network.postpone(held);
    this.network.deliver();
  }

  /**
   * Timers expire, and the exchange that began after `since` goes on before anyone hears of that, until it `isDone`.
   * Returns the messages that the timers sent.
   */
  race(since: number, isDone: () => boolean): readonly number[] {
    const { trial, network } = this;
    const { now } = trial.world;
    this.timeOut();
    const held = trial.world.inFlight.flatMap(({ id, sentAt }) => (sentAt > now ? [id] : []));
    network.since = since;
    network.postpone(held);
    network.deliver(isDone);
    return held;
  }

  /** A node that was cut off receives what it has missed one type at a time, starting with the latest or in any order. */
  deliverMissed(node: NodeId): void {
    const { trial, rng } = this;
    const missed = trial.world.inFlight.filter(({ to }) => to === node).sort((a, b) => b.sentAt - a.sentAt);
    const types = [...new Set(missed.map(({ body }) => body.type))];
    for (const type of (rng.chance(0.5) ? types : rng.sample(types, Infinity)).slice(0, OVERHEARD.types)) {
      const ofType = missed.filter(({ body }) => body.type === type).slice(0, OVERHEARD.each);
      for (const message of rng.sample(ofType, Infinity)) this.network.arrive(message);
    }
  }

  /** Old messages that would still change this node reach it. Returns whether there were any. */
  deliverOldMessages(node: NodeId): boolean {
    const messages = drawOldMessages(this.trial, node, this.rng);
    this.deliverCopies(messages);
    return messages.length > 0;
  }

  private deliverCopies(messages: readonly Message[]): void {
    for (const message of messages) {
      const copy = this.trial.copyOf(message);
      if (copy) this.network.arrive(copy);
    }
  }

  /** Timers expire, and the group deals with that. */
  expire(): void {
    this.timeOut();
    this.network.deliver();
  }

  /** A follower times out several times in a row, and the group hears only of the last time, until it `isDone`. */
  campaign(node: NodeId, times: number, isDone?: () => boolean): void {
    const { trial } = this;
    for (const timer of this.timers()) this.expireSilentTimer(timer);
    for (let i = 0; i < times; i++) {
      this.network.since = trial.world.now;
      this.fire(node);
    }
    this.network.deliver(isDone);
  }

  /** Submits a request for this server, and the group deals with it. */
  ask(server: NodeId, isDirect = true): void {
    this.request(server, isDirect);
    this.network.deliver();
  }

  /** This server gets a request, or else timers expire. The exchange stops after `rounds` rounds of messages. */
  begin(server: NodeId | undefined, rounds: number): void {
    if (server === undefined) this.timeOut();
    else this.request(server);
    this.network.deliverRounds(rounds);
  }

  /** A Byzantine node constructs a message, and the group deals with it. Returns whether any had an effect. */
  forge(): boolean {
    const isSent = inject(this.trial, this.group, this.rng);
    this.network.deliver();
    return isSent;
  }

  /** A server that has fallen behind gets a request, and does not catch up while the group deals with it. */
  requestAtLaggard(server: NodeId): void {
    this.network.keepBehind(server);
    this.ask(server);
  }

  /** This node gets an administrative command, and the group deals with it. */
  administer(node: NodeId): void {
    this.workload.administer(node);
    this.network.deliver();
  }

  /** Gets a request to this server, from a free client if there is one. Unless `isDirect`, the client may route it. */
  request(server: NodeId, isDirect = true): void {
    const { protocol, world } = this.trial;
    const busy = protocol.waiting?.(world) ?? [];
    const isFree = (one: Action): boolean =>
      'node' in one &&
      (one.node === server || (nodeOf(world, one.node).kind === 'client' && !busy.includes(one.node)));
    const sent = (): Message | undefined =>
      this.trial.world.inFlight.find(
        ({ from, to, sentAt }) => sentAt > world.now && to === server && this.network.isSpared(from, to),
      );
    if (!this.workload.submit((at) => protocol.requests(at).filter(isFree), isDirect ? server : undefined)) {
      // Every client is waiting, so one retries until it tries this server.
      const client = this.rng.pick(busy.filter((id) => this.group.includes(id)));
      if (client === undefined || !this.hasLog) this.workload.command();
      else for (let i = 0; i < MAX_RETRIES && !sent(); i++) this.fire(client);
    }
    const request = sent();
    if (request) this.network.arrive(request);
  }

  /** One timer of this node expires, such as a leader's heartbeat or a client's retry. */
  tick(node: NodeId): void {
    this.fire(node);
    this.network.deliver();
  }

  private fire(node: NodeId): void {
    const timer = this.rng.pick(Object.keys(nodeOf(this.trial.world, node).timers));
    if (timer !== undefined) this.trial.take({ kind: 'fire', node, timer });
  }

  private members(): readonly Node[] {
    return this.group.map((id) => nodeOf(this.trial.world, id));
  }

  /** A member crashes and restarts. It often recovers from other nodes than those of the group, or from old messages. */
  reboot(preferred?: NodeId): void {
    const { trial, rng, rates } = this;
    const running = this.members().flatMap(({ id, up, kind }) => (up && kind !== 'client' ? [id] : []));
    const wanted = preferred ?? (rng.chance(0.5) ? trial.lastRestarted() : undefined);
    const node = running.find((id) => id === wanted) ?? rng.pick(running);
    if (node === undefined || trial.protocol.mayCrash?.(trial.world) === false) return;
    const helpers = rng.chance(0.75) ? trial.world.setup.cluster.ids : [node, ...drawGroup(trial.world, rng)];
    const recovery = new PhaseNetwork(
      trial,
      helpers,
      { ...rates, interrupt: 0, withhold: 0, restartOrCopy: 0, delay: 0, duplicate: rng.pick([0, 1])! },
      rng,
    );
    const answers = trial.protocol.mayCrash ? receivedSinceRestart(trial.trace, node) : [];
    trial.take({ kind: 'crash', node });
    trial.take({ kind: 'restart', node });
    // The answers to its last recovery may arrive again.
    if (answers.length > 0 && rng.chance(0.4))
      this.deliverCopies(answers.filter(({ body }) => body.type === answers[0]!.body.type));
    else if (rng.chance(0.5))
      for (const message of trial.world.inFlight) if (message.to === node) this.network.arrive(message);
    if (rng.chance(0.2)) return;
    recovery.deliver();
    this.network.since = trial.world.now;
  }

  /** Releases the backlog from some time on, or the old messages of one type. */
  private releaseStale(): void {
    const { trial, rng, group } = this;
    const backlog = trial.world.inFlight.filter(({ to }) => group.includes(to));
    const one = rng.pickBy(backlog, ({ body }) => body.type);
    if (!one) return;
    if (rng.chance(0.4)) this.network.since = rng.chance(0.5) ? -1 : one.sentAt - 1;
    else
      for (const message of backlog)
        if (message === one || (message.body.type === one.body.type && rng.chance(0.5)))
          this.network.arrive(message);
  }

  /** Old messages reach the node that has just acted, which may take them for answers. */
  private deliverStaleReplies(before: number): void {
    const { trial, rng } = this;
    const actor = trial.moment.fired.at(-1)?.node;
    const old = trial.world.inFlight.filter(({ to, sentAt }) => to === actor && sentAt <= before);
    for (const message of rng.sample(old, MAX_OVERTAKING))
      if (message.signed ?? trial.hasEffect(message)) this.network.arrive(message);
  }

  private stimulate(): void {
    // Servers with a log can do little with a request until they have a leader.
    const { protocol, world } = this.trial;
    const isUseful = (): boolean =>
      !this.hasLog ||
      this.rng.chance(0.3) ||
      leadersByEpoch(protocol, world).some((id) => this.group.includes(id));
    if (this.rng.chance(this.rates.request) && isUseful() && this.workload.command()) return;
    if (!this.timeOut()) this.workload.command();
  }

  private timers(): readonly (Action & { readonly kind: 'fire' })[] {
    return this.members().flatMap(({ id: node, kind, timers }) =>
      kind === 'client' && this.hasLog
        ? []
        : Object.keys(timers).map((timer) => ({ kind: 'fire', node, timer }) as const),
    );
  }

  /** One timer expires, at one node or at every member that runs it. */
  private timeOut(): boolean {
    const { trial, rng } = this;
    // A Byzantine protocol ignores a single node's suspicion, and its servers start their timers when a client complains.
    const isJoint = rng.chance(trial.protocol.tolerates ? 0.8 : 0.15);
    if (isJoint && trial.protocol.tolerates && rng.chance(0.7)) this.retransmitRequest();
    const timers = this.timers();
    const first = rng.pick(timers);
    if (!first) return false;
    if (rng.chance(0.6))
      for (const other of timers) if (other.timer !== first.timer) this.expireSilentTimer(other);
    if (first.timer in nodeOf(trial.world, first.node).timers) trial.take(first);
    // A node that has been cut off needs several timeouts to overtake the epoch of the others, or to get its turn again.
    for (let more = isJoint ? 0 : rng.pick([0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 2, 3])!; more > 0; more--) {
      if (!(first.timer in nodeOf(trial.world, first.node).timers)) break;
      this.network.since = trial.world.now;
      trial.take(first);
    }
    if (isJoint)
      for (const other of timers)
        if (
          other !== first &&
          other.timer === first.timer &&
          other.timer in nodeOf(trial.world, other.node).timers
        )
          trial.take(other);
    return true;
  }

  /** Lets a timer expire if it is a follower's and sends nothing. Such timers end a promise to ignore other candidates. */
  private expireSilentTimer(action: Action & { readonly kind: 'fire' }): void {
    const { trial } = this;
    const before = { moment: trial.moment, trace: trial.trace };
    const node = nodeOf(trial.world, action.node);
    if (!(action.timer in node.timers) || Object.keys(node.timers).length < 2) return;
    if (trial.protocol.facts.node(node, trial.world).leads) return;
    if (trial.attempt(action) && !trial.isOver && nodeOf(trial.world, node.id).sent !== node.sent)
      trial.rewind(before);
  }

  /** A client retransmits a request, and the group receives it before anything else happens. */
  private retransmitRequest(): void {
    const { trial, rng, group } = this;
    const id = rng.pick(this.members().filter(({ kind }) => kind === 'client'))?.id;
    if (id === undefined) return;
    if (!trial.protocol.waiting?.(trial.world).includes(id))
      this.workload.submit((world) =>
        trial.protocol.requests(world).filter((one) => 'node' in one && one.node === id),
      );
    const [timer] = Object.keys(nodeOf(trial.world, id).timers);
    if (timer === undefined) return;
    trial.take({ kind: 'fire', node: id, timer });
    const { inFlight, now } = trial.world;
    for (const message of inFlight)
      if (message.sentAt === now && group.includes(message.to)) this.network.arrive(message);
    this.network.since = trial.world.now;
  }
}
