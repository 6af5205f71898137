/** Lets a running lab go on after something that only interrupted it, such as an answer or the Share dialog. */
import { useEffect, useRef } from 'react';
import type { Player } from '../../playback/player/player.ts';

export function useResumption(player: Player, isInterrupted: boolean): void {
  /** The transition that last stopped playback. */
  const stop = useRef<number>(undefined);
  /** The moment at which the current interruption stopped it. */
  const resumesAt = useRef<ReturnType<Player['moment']>>(undefined);
  useEffect(
    () =>
      player.store.subscribe((now, before) => {
        if (before.playing && !now.playing && now.transitions !== before.transitions)
          stop.current = now.transitions;
      }),
    [player],
  );
  useEffect(() => {
    const resumes =
      !isInterrupted && resumesAt.current === player.moment() && player.position().time === 'idle';
    resumesAt.current =
      isInterrupted && stop.current === player.store.getState().transitions ? player.moment() : undefined;
    if (resumes) player.play();
  }, [player, isInterrupted]);
}
