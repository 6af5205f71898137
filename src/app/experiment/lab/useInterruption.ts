/** The figure pauses while a message's menu is open. This resumes playback once the user has acted on the message. */
import { useMemo, useRef } from 'react';
import type { Player } from '../../../playback/player/player.ts';

export function useInterruption(player: Player): {
  /** The player to give to the figure. */
  readonly figurePlayer: Player;
  readonly onMenuClosed: () => void;
} {
  /** The moment at which the figure interrupted playback. */
  const interruptedAt = useRef<number>(undefined);
  const figurePlayer = useMemo(
    () => ({
      ...player,
      pause() {
        const wasPlaying = player.store.getState().playing;
        player.pause();
        interruptedAt.current = wasPlaying ? player.moment().index : undefined;
      },
    }),
    [player],
  );
  const onMenuClosed = (): void => {
    const { by, index } = player.moment();
    if (by === 'user' && index > (interruptedAt.current ?? Infinity)) player.play();
    interruptedAt.current = undefined;
  };
  return { figurePlayer, onMenuClosed };
}
