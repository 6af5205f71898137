/**
 * Encodes the branches other than the current one for a short link, each as its fork point, end and user
 * actions: `57.80!57.340%2E5.crash.S1,…`.
 */
import { atOnce, growing, MOST_AT_ONCE, replaying } from '../../simulator/drivers/replay.ts';
import { forkRun, latest } from '../../simulator/drivers/run.ts';
import type { Player } from '../../playback/player/player.ts';
import { userActionsOf, readUserActions, writeUserActions } from '../../simulator/timeline/user-actions.ts';
import { lastShared } from '../../simulator/timeline/timeline.ts';

/** The limit on branches per link. */
const MAX_BRANCHES = 12;

/** Encodes all branches except the current one and a lesson's script; empty if there are none. */
export function writeBranches(player: Player, isLesson: boolean): string {
  const { runs, current } = player.store.getState();
  const here = runs[current]!.branch;
  const { cluster } = player.moment().world.setup;
  return runs
    .flatMap(({ branch }, i) => {
      if (i === current || (isLesson && i === 0)) return [];
      const from = lastShared(branch, here);
      const end = branch.moments.length - 1;
      return end > from ? [`${from}.${end}!${writeUserActions(cluster, userActionsOf(branch, from))}`] : [];
    })
    .slice(-MAX_BRANCHES)
    .join(',');
}

/** Adds a link's branches to the player without changing its position. */
export function adoptBranches(player: Player, text: string): void {
  const { current, index } = player.store.getState();
  const here = player.run();
  const { cluster } = latest(here).world.setup;
  let left = MOST_AT_ONCE;
  for (const part of text.split(',').slice(0, MAX_BRANCHES)) {
    const match = /^(\d{1,6})\.(\d{1,6})!(.*)$/s.exec(part);
    if (!match) continue;
    const [from, end] = [Number(match[1]), Number(match[2])];
    if (from >= here.branch.moments.length || end <= from || end - from > left) continue;
    left -= end - from;
    try {
      const line = forkRun(here, from, player.store.getState().runs.length);
      atOnce(replaying(line, readUserActions(cluster, match[3]!), end));
      atOnce(growing(line, end));
      player.adopt(line);
    } catch {
      // Skip a malformed branch.
    }
  }
  player.goTo(current, index);
}
