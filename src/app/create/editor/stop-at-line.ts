/** Which stop of a lesson the cursor is in. */
import type { LessonStop } from '../../../course/lesson/stops.ts';
import type { Lesson } from '../../../course/lesson/lesson.ts';

/** The index of the stop whose blocks begin at or before a line (from 1); the first, if the cursor is above them all. */
export function stopAtLine({ steps }: Lesson, stops: readonly LessonStop[], line: number): number {
  const step = Math.max(
    steps.findLastIndex((candidate) => candidate.line <= line),
    0,
  );
  const first = stops.findIndex((stop) => stop.step === step);
  const here = stops.findLastIndex((stop) => {
    const block = steps[step]?.blocks[stop.blocks[0]];
    return stop.step === step && block !== undefined && block.line <= line;
  });
  return Math.max(here, first, 0);
}
