/** The tasks, puzzles and challenges that the user has solved. They are stored in `parley.tasks`, under the names of `task-keys.ts`. */
import { requestPersistence } from '../shell/persistence.ts';
import { isTable, readTable, type StoredTable, updateTable } from '../shell/stored-table.ts';

export interface SolvedTask {
  /** The length of the user's shortest solution. */
  readonly moves: number;
}

export const isSolvedTask = (value: unknown): value is SolvedTask =>
  isTable(value) && Number.isInteger(value.moves) && Number(value.moves) > 0;

export const storedTasks = (): StoredTable<SolvedTask> => readTable('tasks', isSolvedTask);

export const shorterSolution = (a: SolvedTask, b: SolvedTask): SolvedTask => (b.moves < a.moves ? b : a);

/** Undefined if no solution is saved. */
export function bestMoves(key: string): number | undefined {
  const { entries } = storedTasks();
  return Object.hasOwn(entries, key) ? entries[key]!.moves : undefined;
}

export function noteSolved(key: string, moves: number): void {
  updateTable(storedTasks(), { [key]: { moves: Math.min(moves, bestMoves(key) ?? moves) } });
  requestPersistence();
}
