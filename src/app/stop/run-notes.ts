/** The room that a step needs for the notes above its picture. */
import { lessonProtocol } from '../../course/lesson/playback/lesson-protocol.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { hideMarks } from '../../playback/player/hide-marks.ts';
import { stopView } from '../../playback/player/stop-view.ts';
import { weakeningNote } from '../../views/shared/labels/weakening-note.ts';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { longestNote } from '../workbench/figure-view.ts';

/** The longest note at any stop of the current step, in either of the lesson's runs. */
export function longestNoteOfStep(lessonPlayer: LessonPlayer): string {
  const { lesson, playback, protocol } = lessonPlayer;
  const { stops, branch, beside } = playback;
  const { step } = lessonPlayer.currentStop();
  const { hidden, hidesBeside } = lesson.steps[step]!;
  const noteAt = (run: Run, index: number): string =>
    weakeningNote(
      hideMarks(lessonProtocol(run.protocol, lesson), hidden),
      run.branch.moments[index]!.world,
      NO_MARKS,
    );
  return longestNote(
    stops.flatMap((stop, index) => {
      if (stop.step !== step) return [];
      const { focus, figure, challenge } = stopView(lesson, stops, { index });
      // These do not draw the lesson's run.
      if (focus === 'argument' || figure?.form === 'runs' || challenge) return [];
      const notes = [noteAt({ protocol, branch }, stop.to)];
      if (beside && stop.beside && !hidesBeside) notes.push(noteAt(beside, stop.beside.to));
      return notes;
    }),
  );
}
