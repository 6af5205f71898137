/** What is left for a reader at the end of a learning path. */
import { course } from 'virtual:course';
import { tasks } from 'virtual:tasks';
import type { LessonCard } from '../../course/lesson/course/catalog.ts';
import { corePath, lessonsOf, lessonsOnPath } from '../../course/lesson/course/order.ts';
import type { LearningPath } from '../../course/lesson/course/topics.ts';
import { mistakesIn } from '../course/answers.ts';
import { choosePath } from '../course/learning-path.ts';
import { unfinishedOn } from '../course/path-progress.ts';
import { allProgress } from '../course/progress.ts';
import { storedTasks } from '../course/solved-tasks.ts';
import type { ListedTask } from './task-list.ts';

export interface PathEnd {
  readonly title: string;
  /** The lessons of the path that are not done. */
  readonly unfinished: readonly LessonCard[];
  /** The finished lessons that have challenges or a task, each with those that have no saved solution. */
  readonly unsolved: readonly (readonly [LessonCard, readonly ListedTask[]])[];
  /** The number of questions to review. */
  readonly mistakes: number;
  /** Once another path is finished, the core lessons that are not done. */
  readonly restOfCore: readonly LessonCard[];
}

export function pathEndOf(path: LearningPath): PathEnd {
  const [progress, solved, all] = [allProgress(), storedTasks().entries, lessonsOf(course)];
  const unfinished = unfinishedOn(course, path, progress);
  const name = path === corePath(course) ? 'the core course' : `the path “${path.title}”`;
  return {
    title: `You have ${unfinished.length > 0 ? 'reached the end of' : 'finished'} ${name}`,
    unfinished,
    unsolved: lessonsOnPath(path)
      .flatMap((id) => all.filter((card) => card.id === id && progress[id]?.done && tasks[id]?.length))
      .map((card) => [card, tasks[card.id]!.filter(({ key }) => !Object.hasOwn(solved, key))]),
    mistakes: mistakesIn(all).length,
    restOfCore: unfinished.length > 0 ? [] : unfinishedOn(course, corePath(course), progress),
  };
}

export const chooseCore = (): void => choosePath(corePath(course).id);
