/** Loads a puzzle in the edition whose task has the moves of a link. */
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import type { TaskMoves } from '../../playback/links/pages.ts';
import type { LoadedLesson } from '../course/loaded-lesson.ts';
import { editionFor } from '../../stored/links/task-edition.ts';
import { loadPuzzle } from './load-puzzle.ts';
import { lessonIn } from '../course/load-lesson.ts';

export interface LoadedPuzzle {
  readonly puzzle: Puzzle;
  readonly loaded: LoadedLesson;
}

async function puzzleIn(id: string, release: string): Promise<LoadedPuzzle | undefined> {
  const puzzle = await (await import('../../stored/editions/editions.ts')).releasedPuzzle(id, release);
  const found = puzzle && (await lessonIn(puzzle.lesson, release));
  return found && { ...found, puzzle };
}

export async function linkedPuzzle(puzzle: Puzzle, moves: TaskMoves | undefined): Promise<LoadedPuzzle> {
  const today = { puzzle, loaded: await loadPuzzle(puzzle) };
  return moves ? editionFor(moves, today, (release) => puzzleIn(puzzle.id, release)) : today;
}
