/** Watches elections that end without a leader. */
import { listInWords, plural } from '../../../../../engine/words.ts';
import { durationInWords } from '../../describe.ts';
import { type RecordedEvent, serverName } from '../../run.ts';
import type { WatchedCluster, Watcher } from './cluster.ts';

/** In ms: how long a candidate may take to act on what it has, and after which once is enough to report it. */
const [SLOWEST_STEP, LONGEST_WAIT] = [50, 1500];

/** With random timeouts, this many split votes in a row are very unlikely. */
const MOST_UNDECIDED = 8;

interface Candidacy {
  readonly term: number;
  /** The position of its first request. */
  readonly at: number;
  /** The servers that it could reach then, and has not asked. */
  readonly unasked: Set<number>;
  /** The position at which each vote arrived. */
  readonly votes: Map<number, number>;
}

export class CandidacyWatcher implements Watcher {
  private readonly cluster: WatchedCluster;
  private readonly candidacies: (Candidacy | undefined)[] = [];
  /** Since there last was a leader: the terms in which votes were split or came too late, and the first such reply. */
  private readonly undecided = new Map<number, number>();

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
  }

  see(event: RecordedEvent): void {
    const { cluster, candidacies } = this;
    const { node } = event;
    const own = candidacies[node];
    if (event.kind === 'crash') candidacies[node] = undefined;
    else if (event.kind === 'state') {
      const { role, currentTerm } = event.state;
      if (own && currentTerm! > own.term) this.abandon(node);
      else if (role === 'leader') candidacies[node] = undefined;
    }
    if (!('call' in event) || event.call.term === undefined) return;
    const { rpc, term, from, to } = event.call;
    if (
      rpc === 'AppendEntries' &&
      (event.kind === 'send' || event.kind === 'deliver') &&
      term >= cluster.termOf(node)
    ) {
      candidacies[node] = undefined;
      if (event.kind === 'deliver') this.undecided.clear();
    }
    if (rpc !== 'RequestVote') return;
    if (
      event.kind === 'send' &&
      term > (own?.term ?? -Infinity) &&
      term >= cluster.termOf(node) &&
      term !== cluster.servers[node]!.led?.term
    ) {
      if (own) this.abandon(node);
      candidacies[node] = { term, at: cluster.at, unasked: new Set(cluster.peersOf(node)), votes: new Map() };
    }
    const candidacy = candidacies[from];
    if (event.kind === 'send' && candidacy?.term === term) candidacy.unasked.delete(to);
    else if (event.kind === 'reply' && event.reply!.isYes === false && candidacies[to]?.term === term)
      this.undecide(term);
    else if (event.kind === 'return' && event.reply?.isYes && candidacy?.term === term)
      candidacy.votes.set(to, cluster.at);
    else if (event.kind === 'return' && event.reply?.isYes && candidacy && candidacy.term > term)
      this.undecide(term);
  }

  end(): void {
    for (const node of this.candidacies.keys()) if (this.candidacies[node]) this.abandon(node);
  }

  /** The candidate's term ends, or the test does. */
  private abandon(node: number): void {
    const { cluster } = this;
    const { now, lapses, majority } = cluster;
    const { term, at, unasked, votes } = this.candidacies[node]!;
    this.candidacies[node] = undefined;
    const id = serverName(node);
    const voters = [...votes].slice(0, majority - 1);
    const wonAt = voters.length === majority - 1 ? voters.at(-1)?.[1] : undefined;
    const waited = now - cluster.timeAt(wonAt ?? at);
    const missed = [...unasked].filter((peer) => cluster.reaches(node, peer));
    if (waited < SLOWEST_STEP) return;
    const common = { until: now, repeats: waited < LONGEST_WAIT ? 2 : 1 };
    if (wonAt !== undefined) {
      const says = `With the votes of ${listInWords(['itself', ...voters.map(([voter]) => serverName(voter))])}, ${id} has a majority in term ${term}, but it has not become leader ${durationInWords(waited)} later.`;
      lapses.add({
        ...common,
        rule: 'majority-wins',
        at: wonAt,
        related: voters.map(([, arrival]) => arrival),
        accuse: () => ({ says, sourceAt: at, isAboutReply: true }),
      });
    } else if (missed.length > 0) {
      const says = `${id} begins to ask for votes in term ${term}, but ${durationInWords(waited)} later it has not asked ${listInWords(missed.map(serverName))}, which it can reach.`;
      lapses.add({ ...common, rule: 'votes-are-requested', at, accuse: () => ({ says }) });
    }
  }

  private undecide(term: number): void {
    const { cluster, undecided } = this;
    if (undecided.has(term)) return;
    const { size } = undecided.set(term, cluster.at);
    const lasts = cluster.now - cluster.timeAt(undecided.values().next().value!);
    const event = cluster.run.events[cluster.at]!;
    if (size < MOST_UNDECIDED || lasts < LONGEST_WAIT || !('call' in event)) return;
    const { from, to, sent } = event.call;
    if (cluster.peersOf(from).length + 1 < cluster.majority) return;
    const how =
      event.kind === 'reply'
        ? `${serverName(from)} and ${serverName(to)} are both candidates in term ${term}, so the votes are split.`
        : `${serverName(to)}’s vote for term ${term} arrives after ${serverName(from)} has begun another election.`;
    const says = `${how} No leader has come of ${plural(size, 'such election')} in ${durationInWords(lasts)}.`;
    cluster.lapses.add({
      rule: 'elections-end',
      at: cluster.at,
      accuse: () => ({ says, node: from, sourceAt: sent }),
    });
  }
}
