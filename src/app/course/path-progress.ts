/** Where a reader stands on a learning path. */
import type { CoursePlan, LessonCard } from '../../course/lesson/course/catalog.ts';
import { corePath, lessonsOf, lessonsOnPath, nextLesson } from '../../course/lesson/course/order.ts';
import type { LearningPath } from '../../course/lesson/course/topics.ts';
import type { AllProgress } from './progress.ts';

/** The lessons of a path that are not done, in its order. */
export const unfinishedOn = (
  course: CoursePlan,
  path: LearningPath,
  progress: AllProgress,
): readonly LessonCard[] =>
  lessonsOnPath(path).flatMap((id) =>
    progress[id]?.done ? [] : lessonsOf(course).filter((card) => card.id === id),
  );

export interface Onward {
  /** The chosen path, or the core course if the reader has left the chosen one for a core lesson. */
  readonly path: LearningPath;
  /** The lesson is on that path, and all that follow it are done. Earlier ones may not be. */
  readonly endsPath: boolean;
  /** Undefined at the end of the path. */
  readonly next: LessonCard | undefined;
}

/** What follows the lesson `from`. */
export function onwardFrom(
  course: CoursePlan,
  from: string,
  chosen: LearningPath,
  progress: AllProgress,
): Onward {
  const path = [chosen, corePath(course)].find((one) => lessonsOnPath(one).includes(from)) ?? chosen;
  const ids = lessonsOnPath(path);
  const done = Object.keys(progress).filter((id) => progress[id]!.done);
  const endsPath = ids.includes(from) && ids.slice(ids.indexOf(from) + 1).every((id) => done.includes(id));
  return { path, endsPath, next: endsPath ? undefined : nextLesson(course, done, from, path) };
}
