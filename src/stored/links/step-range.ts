/** The steps that a frame's `from` and `to` name. */
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import type { StepRange } from '../../playback/player/lesson-player.ts';

/** Steps by id or number. Without `to` the whole lesson is shown. */
export interface FrameRange {
  readonly from: string;
  readonly to: string | undefined;
}

/** Undefined if `to` names no step. */
export function stepRange(lesson: Lesson, from: string, to: string): StepRange | undefined {
  const [first, last] = [Math.max(0, stepCalled(lesson, from)), stepCalled(lesson, to)];
  return last < 0 ? undefined : [Math.min(first, last), Math.max(first, last)];
}
