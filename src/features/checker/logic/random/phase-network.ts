/** The network during one phase of a random run: which messages arrive, and what happens to them on the way. */
import { arrivalOrLoss } from '../../../../engine/action.ts';
import { keepsLogs } from '../../../../engine/facts.ts';
import { fingerprintOf, fold } from '../../../../engine/fingerprint.ts';
import { scramble } from '../../../../engine/random.ts';
import { findInFlight, type Message, type NodeId, nodeOf } from '../../../../engine/world.ts';
import { echo, mutate, substitute } from './byzantine.ts';
import type { PhaseRates } from './phase-rates.ts';
import type { Rng } from '../rng.ts';
import type { Snapshot } from './trace.ts';
import { nextMessageId, type Trial } from './trial.ts';

/** Ends a phase whose nodes never stop sending. */
const MAX_DELIVERIES = 120;

/** How often a second delivery is tried for a type that has always been idempotent. */
const PROBING_REPEATS = 0.08;

export class PhaseNetwork {
  /** Only messages sent after this time are delivered. */
  since: number;
  private readonly trial: Trial;
  private readonly rng: Rng;
  private readonly rates: PhaseRates;
  private readonly group: readonly NodeId[];
  private readonly receivers: readonly NodeId[];
  /** Duplicates and delayed messages, which are kept for a later phase. */
  private readonly postponed: number[] = [];
  /** Message types in the order of their first delivery. Those from `cutoff` on reach only `receivers`. */
  private readonly types: string[] = [];
  private readonly cutoff: number;
  /** A seed that selects the message types that reach nobody. */
  private readonly withholding: number | undefined;
  private readonly repeats: boolean;
  private readonly hasLog: boolean;
  /** For each type of Byzantine message seen, whether to change it. */
  private readonly changes = new Map<string, boolean>();
  /** Votes of correct nodes that the Byzantine nodes have not echoed yet. */
  private readonly votes: Message[] = [];

  private lagging: { readonly node: NodeId; readonly types: ReadonlySet<string> } | undefined;

  constructor(trial: Trial, group: readonly NodeId[], rates: PhaseRates, rng: Rng) {
    this.trial = trial;
    this.rng = rng;
    this.rates = rates;
    this.group = group;
    this.hasLog = keepsLogs(trial.protocol.facts, trial.world);
    this.since = trial.world.now;
    this.cutoff = rng.chance(rates.interrupt) ? rng.below(4) : Infinity;
    this.receivers = rng.sample(group, rng.below(3));
    this.withholding = rng.chance(rates.withhold) ? rng.below(2 ** 31) : undefined;
    this.repeats = rng.chance(rates.repeat);
  }

  /** Keeps these messages in flight for a later phase. */
  postpone(messages: readonly number[]): void {
    this.postponed.push(...messages);
  }

  /** From now on, the node gets no message of a type that it has missed, and so stays behind. */
  keepBehind(node: NodeId): void {
    const missed = this.trial.world.inFlight.filter(
      ({ from, to }) => to === node && !this.isSpared(from, to),
    );
    this.lagging = { node, types: new Set(missed.map(({ body }) => body.type)) };
  }

  /** Requests and replies are not interrupted, except where there is no log and the clients run the protocol. */
  isSpared(from: NodeId, to: NodeId): boolean {
    const { world } = this.trial;
    return this.hasLog && (nodeOf(world, from).kind === 'client' || nodeOf(world, to).kind === 'client');
  }

  private isDeliverable({ id, from, to, sentAt, body }: Message): boolean {
    if (sentAt <= this.since || !this.group.includes(to) || !this.group.includes(from)) return false;
    if (this.postponed.includes(id)) return false;
    const { withholding, lagging } = this;
    if (to === lagging?.node && lagging.types.has(body.type)) return false;
    if (withholding !== undefined && scramble(fold(withholding, fingerprintOf(body.type))) % 4 === 0)
      return false;
    if (this.isSpared(from, to)) return true;
    const known = this.types.indexOf(body.type);
    return (known < 0 ? this.types.length : known) < this.cutoff || this.receivers.includes(to);
  }

  /** Delivers messages in order until the group is quiet, or until it `isDone`. */
  deliver(isDone?: () => boolean): void {
    const { trial, types } = this;
    for (let count = 0; count < MAX_DELIVERIES && !trial.isOver && !isDone?.(); count++) {
      const message = trial.world.inFlight.find((one) => this.isDeliverable(one));
      if (!message) {
        if (this.votes.length === 0) return;
        echo(trial, this.votes.splice(0));
        continue;
      }
      if (!types.includes(message.body.type) && !this.isSpared(message.from, message.to))
        types.push(message.body.type);
      if (this.rng.chance(this.rates.delay * Math.max(1, trial.stats.rarityOf(message.body.type))))
        this.postponed.push(message.id);
      else this.arrive(message);
    }
  }

  /** Delivers everything that is in flight, then everything that was sent in response, and so on, `rounds` times. */
  deliverRounds(rounds: number): void {
    for (let i = 0; i < rounds; i++)
      for (const message of this.trial.world.inFlight) if (this.isDeliverable(message)) this.arrive(message);
  }

  /** Delivers one message, with the faults that the rates call for. */
  arrive(message: Message): void {
    const { trial, rng, rates, changes } = this;
    const { id, from, to, body, lost, signed } = message;
    const { byzantine } = trial.world;
    trial.stats.record(body.type);
    const rarity = trial.stats.rarityOf(body.type);
    if (from in byzantine) {
      // A log's routine messages would get most of the lies. A single decision has no routine, and no positions to substitute at.
      const weight = this.hasLog ? rarity : 1;
      if (!changes.has(body.type)) changes.set(body.type, rng.chance(rates.mutate * weight));
      if (changes.get(body.type) && !(rates.substitutes && this.hasLog))
        mutate(trial, message, rates.changeSeed);
      else if (changes.get(body.type) && substitute(trial, message, rates.changeSeed)) return;
    } else if (signed) {
      // The sender of a vote may be the only correct node that has cast it.
      this.votes.push(to in byzantine ? { ...message, to: from } : message);
    }
    if (lost === '' && rng.chance(rates.duplicate * Math.max(1, rarity))) {
      this.postponed.push(nextMessageId(trial.world, from, to));
      trial.take({ kind: 'duplicate', message: id });
    }
    const before = { moment: trial.moment, trace: trial.trace };
    trial.take(arrivalOrLoss({ id, lost }));
    if (lost !== '' || trial.isOver) return;
    const receiver = nodeOf(trial.world, to);
    if (receiver.state === nodeOf(before.moment.world, to).state) return;
    if (!signed && !(from in byzantine)) this.repeat(message, before);
    const mayRestartOrCopy = receiver.kind !== 'client' && rng.chance(rates.restartOrCopy * rarity);
    if (mayRestartOrCopy && trial.protocol.mayCrash?.(trial.world) !== false) {
      trial.take({ kind: 'crash', node: to });
      trial.take({ kind: 'restart', node: to });
    }
  }

  /** If a second delivery would change the receiver again, goes back to duplicate the message, and delivers both. */
  private repeat(message: Message, before: Snapshot): void {
    const { trial } = this;
    const { id, from, to, body } = message;
    const { notIdempotent } = trial.stats;
    const isTried = notIdempotent.has(body.type) ? this.repeats : this.rng.chance(PROBING_REPEATS);
    if (!isTried || (this.isSpared(from, to) && this.rng.chance(0.8)) || !trial.hasEffect(message)) return;
    notIdempotent.add(body.type);
    trial.rewind(before);
    const copy = nextMessageId(trial.world, from, to);
    trial.take({ kind: 'duplicate', message: id });
    trial.take({ kind: 'deliver', message: id });
    if (findInFlight(trial.world, copy)?.lost === '') trial.take({ kind: 'deliver', message: copy });
  }
}
