/** Finds an embedded range of steps in a lesson whose steps may have been moved or reordered since it was embedded. */
import { type Lesson, stepCalled } from '../lesson/lesson.ts';
import { currentStop, formerLessons } from './redirects.ts';

/** The index of a step, `'gone'` if it is now in another lesson, and undefined if there never was one of that name. */
function placeOf(lesson: Lesson, name: string): number | 'gone' | undefined {
  const places = [lesson.id, ...formerLessons(lesson.id)].map((id) => {
    const [to, step] = currentStop(id, name);
    return { index: stepCalled(lesson, step), isHere: to === lesson.id || to === id, isMoved: to !== id };
  });
  const found = places.find(({ index, isHere }) => isHere && index >= 0);
  return found?.index ?? (places.some(({ isMoved }) => isMoved) ? 'gone' : undefined);
}

/** The indexes of the first and last step, or undefined if `to` names no step. An end that has left the lesson extends the range to the lesson's own end. */
export function stepRange(lesson: Lesson, from: string, to: string): readonly [number, number] | undefined {
  const [start, end] = [placeOf(lesson, from), placeOf(lesson, to)];
  // If the start came from another lesson, an unknown end may have stayed there.
  const hasMovedIn = formerLessons(lesson.id).some((id) => currentStop(id, from)[0] === lesson.id);
  if (end === undefined && !hasMovedIn) return undefined;
  const first = typeof start === 'number' ? start : 0;
  const last = typeof end === 'number' ? end : lesson.steps.length - 1;
  return [Math.min(first, last), Math.max(first, last)];
}
