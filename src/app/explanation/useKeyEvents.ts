/** Tracks the key events of the player's current branch. */
import { useEffect, useMemo, useReducer } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { keyEventsOf, type RunKeyEvent } from '../../simulator/timeline/key-events.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';

/** Key events after moment `start`. */
export function useKeyEvents(player: Player, start: number): readonly RunKeyEvent[] {
  const { protocol } = player;
  const { runs, current } = usePlayer(player, TEXT_THROTTLE_MS);
  const [, goOn] = useReducer((times: number) => times + 1, 0);
  const { branch } = runs[current]!;
  const from = branch.forked && runs[branch.forked.branch]?.branch;
  const { events, isWhole } = keyEventsOf({
    protocol,
    branch,
    start,
    from,
    hidden: protocol.viewModel.hidden,
  });
  useEffect(() => {
    if (isWhole) return;
    const next = setTimeout(goOn);
    return () => clearTimeout(next);
  });
  // A branch inherits the events of its parent, whose script may have ended earlier.
  const first = Math.min(start, branch.firstFork ?? start);
  return useMemo(() => events.filter(({ index }) => index > first), [events, first]);
}
