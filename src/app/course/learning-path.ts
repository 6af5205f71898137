/** Stores the user's learning path, which determines the next lesson. */
import type { CoursePlan } from '../../course/lesson/course/catalog.ts';
import type { LearningPath } from '../../course/lesson/course/topics.ts';
import { recall, remember } from '../shell/local-storage.ts';

const isText = (value: unknown): value is string => typeof value === 'string';

/** The chosen path, or else the first, which is the core course. */
export function chosenPath({ learningPaths }: CoursePlan): LearningPath {
  const chosen = recall('way', isText);
  return learningPaths.find(({ id }) => id === chosen) ?? learningPaths[0]!;
}

/** Saves the path's id; undefined clears it. */
export const choosePath = (id: string | undefined): void => remember('way', id);
