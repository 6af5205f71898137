/** Where the editor opens for a stop of a lecture. */
import { isFromLesson, type Lecture } from '../../../../course/lecture/lecture.ts';
import type { RouteOf } from '../../../../playback/links/route.ts';
import type { LoadedItem } from '../content/load-items.ts';

/** Undefined for what the builder edits, and for a lesson that only the lecture contains. */
export function editedStop(
  { item, target: { lesson, step }, prose, error }: LoadedItem,
  stopIndex: number,
  { lessons }: Lecture,
): RouteOf<'write'> | undefined {
  if (!isFromLesson(item.kind) || error !== undefined || Object.hasOwn(lessons, lesson.id)) return undefined;
  // The lecturer's introduction is a stop of its own.
  const stopNumber = Math.max(0, stopIndex - Number(prose.length > 0));
  return { page: 'write', own: lesson.id, step: step.id, stop: step.stops?.[stopNumber] };
}
