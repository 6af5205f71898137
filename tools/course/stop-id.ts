/** Names a stop in records and storyboards. */
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import type { StopOutline } from '../../src/course/lesson/stops.ts';

/** `step/stop`, with the ids that links use, so it stays the same when other stops are added. */
export const stopId = ({ steps }: Lesson, { step, stopNumber }: StopOutline): string =>
  `${steps[step]!.id}/${steps[step]!.stops?.[stopNumber] ?? stopNumber}`;
