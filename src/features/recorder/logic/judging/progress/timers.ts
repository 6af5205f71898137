/** Watches both timers: silence must start an election, and a leader's heartbeats must come, and prevent one. */
import { durationInWords } from '../../describe.ts';
import { type RecordedCall, type RecordedEvent, serverName } from '../../run.ts';
import { changesNetwork, type WatchedCluster, type Watcher } from './cluster.ts';

/** In ms. No election timeout or heartbeat interval of a working Raft is as long as these. */
const [LONGEST_TIMEOUT, LONGEST_SILENCE] = [2500, 1500];

/** The paper's shortest election timeout, and the longest interval that still counts as regular heartbeats. */
const [SHORTEST_TIMEOUT, LONGEST_INTERVAL] = [150, 250];

/** A timer may have ended this long before its server acts. */
const LATEST_TIMER = 500;

/** What one server has sent to another as the leader of `term`, by position. */
interface Beats {
  readonly term: number;
  sentAt: number | undefined;
  /** The time since which it could have sent the next, and the longest such wait. */
  since: number;
  interval: number;
  /** The latest replies. */
  readonly heard: number[];
}

/** Since this event, a server has had no reason to wait. */
interface Quiet {
  readonly at: number;
  /** A later time, if it could not reach a majority before. */
  since: number;
}

export class TimerWatcher implements Watcher {
  private readonly cluster: WatchedCluster;
  private readonly quiet: (Quiet | undefined)[] = [];
  /** By follower, then by leader. */
  private readonly beats: (Beats | undefined)[][];
  private readonly askedAt: (number | undefined)[] = [];

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
    this.beats = cluster.servers.map(() => []);
  }

  see(event: RecordedEvent): void {
    const { cluster } = this;
    const { node } = event;
    if (changesNetwork(event)) this.beforeNetworkChanges(event);
    if (event.kind === 'start' || event.kind === 'crash') this.resetTimer(node);
    else if (event.kind === 'state' && event.before) {
      const { before, state } = event;
      if (before.currentTerm === state.currentTerm && before.role === state.role) return;
      if (cluster.leads(node)) {
        for (const peer of cluster.peersOf(node)) this.endSilence(node, peer);
        this.resetTimer(node);
      } else if (state.votedFor === serverName(node) && state.currentTerm! > before.currentTerm!)
        this.startsElection(node, before.currentTerm!);
    } else if (event.kind === 'send') this.sends(event.call);
    else if (event.kind === 'deliver' && event.call.rpc !== 'RequestVote' && event.call.name !== 'PreVote') {
      if (!(event.call.term! < cluster.termOf(node))) this.resetTimer(node);
    } else if (event.kind === 'reply') {
      const { rpc, from, term } = event.call;
      const beats = this.beats[node]![from];
      if (rpc === 'RequestVote' && event.reply!.isYes !== false) this.resetTimer(node);
      else if (rpc !== 'RequestVote' && beats && beats.term === term && beats.heard.push(cluster.at) > 40)
        beats.heard.splice(0, 20);
    }
  }

  end(): void {
    this.beforeNetworkChanges(undefined);
  }

  /** A wait counts only while its server could have reached the others. */
  private beforeNetworkChanges(event: RecordedEvent | undefined): void {
    const { cluster } = this;
    for (const node of cluster.servers.keys()) {
      const peers = cluster.peersOf(node);
      const quiet = this.quiet[node];
      if (peers.length + 1 >= cluster.majority) this.reportQuiet(node);
      else if (quiet) quiet.since = cluster.now;
      if (!cluster.leads(node)) continue;
      for (const peer of cluster.servers.keys())
        if (!peers.includes(peer)) this.beatsOf(node, peer).since = cluster.now;
        else if (!event || event.node === node || event.node === peer) this.endSilence(node, peer);
    }
  }

  private sends({ rpc, from, to, term }: RecordedCall): void {
    const { cluster } = this;
    this.resetTimer(from);
    if (rpc === 'RequestVote') this.askedAt[from] = cluster.at;
    if (
      rpc === 'RequestVote' ||
      !cluster.leads(from) ||
      (term ?? cluster.servers[from]!.led!.term) !== cluster.servers[from]!.led!.term
    )
      return;
    if (cluster.reaches(from, to)) this.endSilence(from, to);
    const beats = this.beatsOf(from, to);
    Object.assign(beats, {
      sentAt: cluster.at,
      since: cluster.now,
      interval: Math.max(beats.interval, Math.min(LONGEST_INTERVAL, cluster.now - beats.since)),
    });
  }

  private beatsOf(leader: number, peer: number): Beats {
    const { term, at } = this.cluster.servers[leader]!.led!;
    const beats = this.beats[peer]![leader];
    return beats?.term === term
      ? beats
      : (this.beats[peer]![leader] = {
          term,
          sentAt: undefined,
          since: this.cluster.timeAt(at),
          interval: 0,
          heard: [],
        });
  }

  private resetTimer(node: number): void {
    const { cluster } = this;
    const quiet = this.quiet[node];
    if (
      quiet &&
      cluster.now - quiet.since >= LONGEST_TIMEOUT &&
      cluster.peersOf(node).length + 1 >= cluster.majority
    )
      this.reportQuiet(node);
    this.quiet[node] = { at: cluster.at, since: cluster.now };
  }

  private reportQuiet(node: number): void {
    const { cluster } = this;
    const { now, servers } = cluster;
    const quiet = this.quiet[node];
    const { isUp, state, changedAt } = servers[node]!;
    if (!quiet || !isUp || servers.length < 2 || cluster.leads(node) || now - quiet.since < LONGEST_TIMEOUT)
      return;
    const [lasts, sourceAt] = [durationInWords(now - quiet.since), this.askedAt[node] ?? changedAt];
    const at = Math.max(quiet.at, changedAt ?? 0);
    const stays = state?.role === undefined ? 'waits' : `stays a ${state.role}`;
    cluster.lapses.add({
      rule: 'election-starts',
      at,
      until: now,
      related: [quiet.at],
      accuse: () => ({
        says: `${serverName(node)} ${stays} for ${lasts} without hearing from a leader or granting a vote, and starts no election, although it can reach a majority.`,
        sourceAt,
      }),
    });
  }

  private endSilence(leader: number, peer: number): void {
    const { cluster } = this;
    const beats = this.beatsOf(leader, peer);
    if (cluster.now - beats.since >= LONGEST_SILENCE) this.reportSilence(leader, peer, beats, false);
  }

  private reportSilence(
    leader: number,
    peer: number,
    { term, sentAt, since }: Beats,
    isDeposed: boolean,
  ): void {
    const { cluster } = this;
    const last = sentAt ?? cluster.servers[leader]!.led!.at;
    const silence = `${serverName(leader)} leads term ${term}, but sends ${serverName(peer)} nothing for ${durationInWords(cluster.now - since)}`;
    cluster.lapses.add({
      rule: 'heartbeats-are-sent',
      at: isDeposed ? cluster.at : last,
      until: cluster.now,
      repeats: isDeposed ? 3 : 1,
      related: [last],
      accuse: () => ({
        says: `${silence}, although it can reach it.${isDeposed ? ` ${serverName(peer)} then starts an election.` : ''}`,
        node: leader,
        sourceAt: last,
      }),
    });
  }

  private startsElection(node: number, term: number): void {
    const { cluster } = this;
    const { now } = cluster;
    const leader = cluster.servers.findIndex(
      (server, other) => server.led?.term === term && cluster.leads(other),
    );
    if (leader < 0 || !cluster.reaches(leader, node)) return;
    const beats = this.beatsOf(leader, node);
    const { heard, sentAt, since, interval } = beats;
    // A heartbeat that was lost is not the leader's fault.
    const isHeard = sentAt === undefined || heard.at(-1)! > sentAt;
    const times = [...heard.map((at) => cluster.timeAt(at)), now];
    const silences = times
      .slice(1)
      .flatMap((time, i) => (now - time < LATEST_TIMER ? [time - times[i]!] : []));
    const longest = Math.max(...silences);
    if (heard.length >= 2 && now - times[0]! >= SHORTEST_TIMEOUT && longest <= interval + 10) {
      const says = `${serverName(node)} starts an election only ${durationInWords(now - times.at(-2)!)} after it has answered its leader ${serverName(leader)}, which it has been hearing at least every ${durationInWords(longest)}.`;
      cluster.lapses.add({
        rule: 'heartbeats-hold-off-elections',
        at: cluster.at,
        repeats: 3,
        related: heard.slice(-2),
        accuse: () => ({ says, sourceAt: heard.at(-1) }),
      });
    } else if (isHeard && now - since >= SHORTEST_TIMEOUT) this.reportSilence(leader, node, beats, true);
  }
}
