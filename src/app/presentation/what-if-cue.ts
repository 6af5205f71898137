/** What Next will do in a what-if. The projector and the presenter view both announce it. */
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { isOffScript, isUnderWay } from '../../playback/player/position.ts';
import { sequenceOf } from './sequence.ts';

/** Empty while the run is on its way to the outcome, and undefined outside a what-if. */
export function whatIfCue(lessonPlayer: LessonPlayer): string | undefined {
  if (!lessonPlayer.canEndWhatIf()) return undefined;
  const state = lessonPlayer.store.getState();
  if (!isOffScript(state)) {
    const { step, stopNumber } = lessonPlayer.currentStop();
    const repair = stopNumber === 1 ? lessonPlayer.lesson.steps[step]!.whatIf!.repair : undefined;
    return isUnderWay(state) ? '' : (repair ?? 'Continue');
  }
  if (sequenceOf(lessonPlayer)?.isRunningFreely()) return 'Continue';
  const next = lessonPlayer.nextInWhatIf();
  return next.kind === 'repair' ? next.label : next.kind === 'return' ? 'Return' : '';
}

export function useWhatIfCue(lessonPlayer: LessonPlayer): string | undefined {
  useStore(lessonPlayer.store, () => whatIfCue(lessonPlayer));
  return useStore(lessonPlayer.player.store, () => whatIfCue(lessonPlayer));
}
