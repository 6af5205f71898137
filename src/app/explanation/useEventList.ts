/** Follows the sentences of "What happened" on the player's current branch. */
import { useMemo } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';
import { type ListedEvent, listEvents } from './event-list.ts';
import { useKeyEvents } from './useKeyEvents.ts';

/** `current` is the position of the last one that has happened at the moment shown, or -1. */
export function useEventList(
  player: Player,
  start: number,
): { readonly listed: readonly ListedEvent[]; readonly current: number } {
  const events = useKeyEvents(player, start);
  const { runs, current, index } = usePlayer(player, TEXT_THROTTLE_MS);
  const { branch } = runs[current]!;
  // Listed apart, so that the past ends with the request of its own time.
  const reached = events.findLastIndex((event) => event.index <= index) + 1;
  return useMemo(() => {
    const past = listEvents(player.protocol, branch, events.slice(0, reached));
    const all = reached === events.length ? [] : listEvents(player.protocol, branch, events);
    return {
      listed: [...past, ...all.filter(({ number }) => number > reached)],
      current: past.length - 1,
    };
  }, [player.protocol, branch, events, reached]);
}
