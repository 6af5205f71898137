/** The state of a button that plays a run step by step. */
import { useEffect, useRef, useState } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { watch } from './play-counterexample.ts';

interface StepPlayback {
  readonly isPlaying: boolean;
  readonly play: (from: number, to: number) => void;
  readonly stop: () => void;
}

export function useWatch(player: Player): StepPlayback {
  const [isPlaying, setPlaying] = useState(false);
  const stop = useRef<() => void>(undefined);
  useEffect(() => () => stop.current?.(), [player]);
  return {
    isPlaying,
    play(from, to) {
      stop.current = watch(player, from, to, () => setPlaying(false));
      setPlaying(true);
    },
    stop: () => stop.current?.(),
  };
}
