/** Follows the sentences of "What happened" on the player's current branch. */
import { useMemo } from 'react';
import type { Player } from '../../player/player.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';
import { type Happening, happeningsOf } from './happenings.ts';
import { useKeyEvents } from './useKeyEvents.ts';

/** `current` is the position of the last one that has happened at the moment shown, or -1. */
export function useHappenings(
  player: Player,
  start: number,
): { readonly happenings: readonly Happening[]; readonly current: number } {
  const turns = useKeyEvents(player, start);
  const { runs, current, index } = usePlayer(player, TEXT_THROTTLE_MS);
  const { branch } = runs[current]!;
  // Listed apart, so that the past ends with the request of its own time.
  const reached = turns.findLastIndex((turn) => turn.index <= index) + 1;
  return useMemo(() => {
    const past = happeningsOf(player.protocol, branch, turns.slice(0, reached));
    const all = reached === turns.length ? [] : happeningsOf(player.protocol, branch, turns);
    return {
      happenings: [...past, ...all.filter(({ number }) => number > reached)],
      current: past.length - 1,
    };
  }, [player.protocol, branch, turns, reached]);
}
