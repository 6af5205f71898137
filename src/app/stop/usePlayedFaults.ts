/** Makes the consequence of a crash or a partition in a lesson follow, although the script holds the timers. */
import { useEffect } from 'react';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { useReducedMotion } from '../../ui/reduced-motion.ts';

/** With reduced motion it waits for Play. */
export function usePlayedFaults({ store }: LessonPlayer): void {
  const onFault = useReducedMotion() ? 'runTimers' : 'play';
  useEffect(() => store.setState({ onFault }), [store, onFault]);
}
