/** Finds a puzzle's address, its lesson and the user's solution. */
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { loadLesson } from '../course/load-lesson.ts';
import type { LoadedLesson } from '../course/loaded-lesson.ts';
import { editionId } from '../../course/lesson/ids/id.ts';
import { taskKey } from '../../course/lesson/task/task-keys.ts';
import { bestMoves } from '../course/solved-tasks.ts';

export const puzzleHref = ({ id }: Puzzle): string => writeRoute({ page: 'puzzles', name: id });

export const loadPuzzle = async ({ lesson, edition }: Puzzle): Promise<LoadedLesson> =>
  (await loadLesson({ page: 'end', lesson: edition ? editionId(lesson, edition) : lesson }))!.loaded;

/** Undefined if the user has not solved it. */
export const solvedIn = ({ lesson, task }: Puzzle): number | undefined =>
  bestMoves(taskKey({ id: lesson, task: { id: task } }));
