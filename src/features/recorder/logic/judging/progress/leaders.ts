/** Watches what follows from the replies that a leader receives: a repaired log, a commit, and followers that learn of it. */
import { withVerb } from '../../../../../engine/words.ts';
import { commonPrefix, termIn } from '../../../../../protocols/raft/lemmas/observation.ts';
import { durationInWords } from '../../describe.ts';
import { type RecordedCall, type RecordedEvent, serverName } from '../../run.ts';
import type { DutyId } from '../duties.ts';
import type { Accusation } from '../findings.ts';
import type { WatchedCluster, Watcher } from './cluster.ts';
import { whyUnrepaired } from './repair.ts';
import { type Exchange, type ReplyStall, Stalls } from './stalls.ts';

/** How much of the log a follower has acknowledged, and the position at which that was first heard. */
interface Copy {
  readonly node: number;
  readonly index: number;
  readonly at: number;
}

interface Leadership {
  readonly term: number;
  readonly copies: Map<number, Copy>;
  readonly stalls: Stalls;
}

export class LeaderWatcher implements Watcher {
  private readonly cluster: WatchedCluster;
  private readonly leaderships = new Map<number, Leadership>();
  /** A repair can stay stuck through many short terms. */
  private readonly repairs = new Stalls();
  private readonly repliedAt = new Map<RecordedCall, number>();

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
  }

  see(event: RecordedEvent): void {
    const { cluster, leaderships } = this;
    if (event.kind === 'reply') this.repliedAt.set(event.call, cluster.at);
    if (event.kind !== 'return' || !event.reply) return;
    const { call, reply, time } = event;
    const { rpc, from, to, logIndex } = call;
    const term = cluster.termOf(from);
    if (
      !rpc ||
      rpc === 'RequestVote' ||
      !cluster.leads(from) ||
      call.term !== term ||
      cluster.termOf(to) !== term
    )
      return;
    if (leaderships.get(from)?.term !== term)
      leaderships.set(from, { term, copies: new Map(), stalls: new Stalls() });
    const leadership = leaderships.get(from)!;
    const held = cluster.run.unreliable.has('log')
      ? undefined
      : commonPrefix(cluster.logOf(from), cluster.logOf(to));
    // Where the answer cannot be read, the follower's log shows whether the request could succeed.
    const isYes =
      reply.isYes ??
      (rpc === 'AppendEntries' && held !== undefined && logIndex !== undefined
        ? logIndex <= held
        : undefined);
    const exchange = {
      call,
      reply: { ...reply, isYes },
      repliedAt: this.repliedAt.get(call)!,
      at: cluster.at,
      time,
    };
    this.watchRepair(leadership, exchange, held);
    if (held === undefined || !isYes) return;
    this.watchCommit(leadership, exchange, held);
    this.watchLearning(leadership, exchange, held);
  }

  private report(
    rule: DutyId,
    { first, last }: ReplyStall,
    accuse: () => Accusation,
    related: readonly number[] = [],
  ): void {
    this.cluster.lapses.add({ rule, at: last.at, related: [...related, first.at], accuse });
  }

  /** `held` is how much of the leader's log the follower has. */
  private watchRepair({ term }: Leadership, exchange: Exchange, held: number | undefined): void {
    const { rpc, from, to } = exchange.call;
    const log = this.cluster.logOf(from);
    // Some leaders send entries of earlier terms only together with one of their own.
    const lacks =
      exchange.reply.isYes === false ||
      rpc === 'InstallSnapshot' ||
      (held! < log.length && termIn(log, log.length) === term);
    const stall = this.repairs.follow(`${to}`, lacks ? (held ?? 0) : undefined, exchange);
    const snapshot = this.cluster.servers[to]!.state!.lastIncludedIndex;
    if (stall)
      this.report('log-is-repaired', stall, () =>
        whyUnrepaired(stall, { log, held, snapshot, readerOf: (call) => this.cluster.readerOf(call) }),
      );
  }

  private watchCommit({ term, copies, stalls }: Leadership, exchange: Exchange, held: number): void {
    const { cluster } = this;
    const { from, to, logIndex = 0, entries = 0 } = exchange.call;
    const through = Math.min(logIndex + entries, held);
    if (through > (copies.get(to)?.index ?? 0)) copies.set(to, { node: to, index: through, at: exchange.at });
    const best = [...copies.values()].sort((a, b) => b.index - a.index).slice(0, cluster.majority - 1);
    const { index = 0, node: slowest = to } = best[cluster.majority - 2] ?? {};
    const { commitIndex = Infinity, matchIndex = [] } = cluster.servers[from]!.state!;
    const log = cluster.logOf(from);
    const isDue = index > commitIndex && termIn(log, index) === term;
    // One follower's replies do not show that the leader has read another's.
    if (isDue && slowest !== to) return;
    const stall = stalls.follow('commit', isDue ? commitIndex : undefined, exchange);
    if (!stall) return;
    const accuse = (): Accusation => {
      const leader = serverName(from);
      const earlier =
        termIn(log, commitIndex + 1) === term
          ? ''
          : ` Entry ${commitIndex + 1} is of an earlier term, and is committed together with entry ${index}.`;
      const uncounted = best.find(({ node }) => matchIndex[node]! < index - 1)?.node;
      const match =
        uncounted === undefined
          ? ''
          : ` Its matchIndex for ${serverName(uncounted)} is still ${matchIndex[uncounted]}.`;
      return {
        says: `${withVerb(best.map(({ node }) => serverName(node)).sort(), 'has', 'have')} stored entry ${index} of term ${term} and replied, which makes a majority with the leader ${leader}. But ${leader}’s commitIndex stays ${commitIndex} for ${durationInWords(stall.lasts)}.${match}${earlier}`,
        index,
        ...cluster.readerOf(exchange.call),
      };
    };
    this.report(
      'commit-advances',
      stall,
      accuse,
      best.map(({ at }) => at),
    );
  }

  private watchLearning({ stalls }: Leadership, exchange: Exchange, held: number): void {
    const { servers } = this.cluster;
    const { from, to, logIndex = 0, entries = 0, leaderCommit = 0, sent } = exchange.call;
    const { commitIndex: learned = Infinity, lastIncludedIndex } = servers[to]!.state!;
    const isBehind =
      Math.min(servers[from]!.state!.commitIndex ?? 0, held) > Math.max(learned, lastIncludedIndex);
    const stall = stalls.follow(`learning ${to}`, isBehind ? learned : undefined, exchange);
    if (!stall) return;
    this.report('commit-is-learned', stall, () => {
      const index = Math.max(learned, lastIncludedIndex) + 1;
      const stays = `${serverName(to)}’s commitIndex stays ${learned} for ${durationInWords(stall.lasts)}, although it holds entry ${index}, which ${serverName(from)} has committed.`;
      const told = `prevLogIndex ${logIndex} and leaderCommit ${leaderCommit}`;
      return Math.min(logIndex + entries, leaderCommit) > learned
        ? {
            says: `${stays} It is sent requests with ${told}.`,
            index,
            node: to,
            sourceAt: exchange.repliedAt,
          }
        : { says: `${stays} The leader’s requests have only ${told}.`, index, sourceAt: sent };
    });
  }
}
