import type { PlayerState } from './player-types.ts';

/** Whether the player shows a branch that the user started. The first branch belongs to the script. */
export const isWhatIf = ({ current }: Pick<PlayerState, 'current'>): boolean => current !== 0;

/** Whether the user has done more on that branch than let it run. */
export function hasIntervened({ current, runs }: PlayerState): boolean {
  const { moments, firstFork = 0 } = runs[current]!.branch;
  if (isWhatIf({ current }))
    for (let at = firstFork + 1; at < moments.length; at++)
      if (moments[at]!.by === 'user' && moments[at]!.action!.kind !== 'hold') return true;
  return false;
}
