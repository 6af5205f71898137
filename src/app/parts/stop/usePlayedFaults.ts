/** Makes the consequence of a crash or a partition in a lesson follow, although the script holds the timers. */
import { useEffect } from 'react';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';

export function usePlayedFaults({ store }: LessonPlayer): void {
  useEffect(() => store.setState({ playsWhatIfs: true }), [store]);
}
