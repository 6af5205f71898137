/** Goes through one test, and reports the duties that servers leave undone for too long. */
import { type RecordedEvent, type RecordedRun, serverName } from '../../run.ts';
import type { Lapses } from '../lapses.ts';
import { ApplyWatcher } from './applying.ts';
import { CandidacyWatcher } from './candidacies.ts';
import { WatchedCluster, type Watcher } from './cluster.ts';
import { HangWatcher } from './hangs.ts';
import { LaterTermWatcher } from './later-terms.ts';
import { LeaderWatcher } from './leaders.ts';
import { TimerWatcher } from './timers.ts';

/** Watches for a leader's no-op entry. Raft advises one, but a test may expect its first command at index 1. */
class NoOpWatcher implements Watcher {
  private readonly cluster: WatchedCluster;

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
  }

  see(event: RecordedEvent): void {
    if (event.kind !== 'state') return;
    const { node, before, state } = event;
    if (state.role !== 'leader' || state.log === undefined || before?.log === undefined) return;
    const { run, lapses, at } = this.cluster;
    const index = run.logs.lengthOf(state.log);
    if (index !== run.logs.lengthOf(before.log) + 1) return;
    // No client can submit a command within the critical section that wins the election.
    const isWinning = before.role !== 'leader';
    const isEmpty =
      !run.unreliable.has('entry.command') && run.logs.entryAt(state.log, index)!.command === '';
    if (!isWinning && !isEmpty) return;
    const says = `${serverName(node)} appends entry ${index} ${isWinning ? 'as it becomes leader' : 'without a command'}. Raft allows such a no-op, but the lab’s tests do not expect an extra entry.`;
    // A recording does not show what its test expected, so this is never called the cause.
    lapses.add({ rule: 'no-extra-entry', at, until: -Infinity, accuse: () => ({ says, index }) });
  }
}

export function watchProgress(run: RecordedRun, lapses: Lapses): void {
  const cluster = new WatchedCluster(run, lapses);
  const watchers: readonly Watcher[] = [
    HangWatcher,
    TimerWatcher,
    CandidacyWatcher,
    LaterTermWatcher,
    LeaderWatcher,
    ApplyWatcher,
    NoOpWatcher,
  ].map((Kind) => new Kind(cluster));
  run.events.forEach((event, at) => {
    cluster.at = at;
    cluster.now = event.time;
    for (const watcher of watchers) watcher.see(event);
    cluster.follow(event);
  });
  cluster.now = run.duration;
  for (const watcher of watchers) watcher.end?.();
}
