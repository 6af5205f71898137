/** Watches whether a server adopts the later term that a reply shows it. */
import { durationInWords } from '../../describe.ts';
import { type RecordedCall, type RecordedEvent, serverName } from '../../run.ts';
import type { WatchedCluster, Watcher } from './cluster.ts';

/** In ms: how long a server may take to act on a reply. */
const SLOWEST_STEP = 100;

export class LaterTermWatcher implements Watcher {
  private readonly cluster: WatchedCluster;
  /** For each server, a reply whose term it has yet to adopt. */
  private readonly seen = new Map<
    number,
    { readonly at: number; readonly term: number; readonly call: RecordedCall }
  >();

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
  }

  see(event: RecordedEvent): void {
    const { cluster, seen } = this;
    const { node } = event;
    if (event.kind === 'crash') seen.delete(node);
    else if (event.kind === 'send') this.sends(node);
    if (event.kind !== 'return' || seen.has(node)) return;
    const { call, reply: { term = -Infinity } = {} } = event;
    // The reply to an earlier term may be dropped unread, and so may the remaining votes of an election that is won.
    const isAwaited =
      call.term === cluster.termOf(node) && (call.rpc !== 'RequestVote' || !cluster.leads(node));
    if (isAwaited && term > cluster.termOf(node)) seen.set(node, { at: cluster.at, term, call });
  }

  private sends(node: number): void {
    const { cluster } = this;
    const reply = this.seen.get(node);
    if (!reply) return;
    const { at, term, call } = reply;
    const [own, waited] = [cluster.termOf(node), cluster.now - cluster.timeAt(at)];
    if (waited < SLOWEST_STEP) return;
    this.seen.delete(node);
    if (!(own < term)) return;
    const says = `${serverName(node)} sees term ${term} in ${serverName(call.to)}’s reply, but ${durationInWords(waited)} later it still sends requests in term ${own}.`;
    cluster.lapses.add({
      rule: 'term-is-adopted',
      at,
      until: cluster.now,
      repeats: 3,
      accuse: () => ({ says, ...cluster.readerOf(call) }),
    });
  }
}
