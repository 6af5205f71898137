/** The notes above a lesson's picture, and the room that a step needs for them. */
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { hideMarks } from '../../../playback/player/hide-marks.ts';
import { stopView } from '../../../playback/player/stop-view.ts';
import { weakeningNote } from '../../../views/shared/labels/weakening-note.ts';
import { NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { longestNote } from '../workbench/figure-view.ts';

export const RUN_NOTES = {
  lesson: 'Lesson’s run',
  reader: 'Your run',
  guarded: 'With the new rule',
} as const;

/** The longest note at any stop of the current step, in either of the lesson's runs. */
export function longestNoteOfStep(lessonPlayer: LessonPlayer): string {
  const { stops, branch, beside } = lessonPlayer.playback;
  const { step } = lessonPlayer.currentStop();
  const { hidden, hidesBeside } = lessonPlayer.lesson.steps[step]!;
  const protocol = hideMarks(lessonPlayer.protocol, hidden);
  return longestNote(
    stops.flatMap((stop, i) => {
      if (stop.step !== step) return [];
      const { focus, figure, challenge } = stopView(lessonPlayer.lesson, stops, { index: i });
      // These do not draw the lesson's run.
      if (focus === 'argument' || figure?.form === 'runs' || challenge) return [];
      const name = stops[i - 1]?.challenge === undefined ? '' : RUN_NOTES.lesson;
      const notes = [weakeningNote(protocol, branch.moments[stop.to]!.world, NO_MARKS)];
      if (beside && stop.beside && !hidesBeside)
        notes.push(
          weakeningNote(
            hideMarks(beside.protocol, hidden),
            beside.branch.moments[stop.beside.to]!.world,
            NO_MARKS,
          ),
        );
      return notes.map((note) => [name, note].filter(Boolean).join(' · '));
    }),
  );
}
