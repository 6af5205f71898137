/** Visits the stops of a bundled lesson, for the tests of its figures. */
import type { Lesson, Step } from '../../src/course/lesson/lesson.ts';
import type { LessonStop } from '../../src/course/lesson/stops.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { retiredLessonText } from '../release/retired-lessons.ts';
import { course, parsed, play } from '../release/test-support.ts';

/** A lesson of the course, or a retired one. `ID.released` is the lesson as it was before those were retired. */
export const lessonCalled = (id: string): Lesson =>
  course.get(id) ?? parsed(retiredLessonText(id.replace(/\.released$/, '')));

/** Calls `read` at each stop of `lesson/step`, or of a whole lesson. Throws if there is none, so that no test passes on nothing. */
export function readStops<T>(
  path: string,
  read: (lessonPlayer: LessonPlayer, step: Step, stop: LessonStop) => T,
): readonly T[] {
  const [id, stepId] = path.split('/');
  const lessonPlayer = play(lessonCalled(id!));
  const found = lessonPlayer.playback.stops.flatMap((stop, i) => {
    const step = lessonPlayer.lesson.steps[stop.step]!;
    if (stepId !== undefined && step.id !== stepId) return [];
    lessonPlayer.go(i, false);
    // Reads the lesson's own runs, also behind those of a figure.
    lessonPlayer.showRun(undefined);
    return [read(lessonPlayer, step, stop)];
  });
  if (found.length === 0) throw new Error(`${path} has no stops`);
  return found;
}
