/** The student's work on practice problems, stored in `parley.practice` by `KIND/SEED`. */
import { type KindId, seedAfter } from '../../../course/practice/catalog.ts';
import { isTable, readTable, type StoredTable, updateTable } from '../../shell/stored-table.ts';

export interface Attempt {
  /** The text of each part's answer. */
  readonly answers: readonly string[];
  /** How many parts were correct at the first check; 0 if the solution was opened first. */
  readonly score?: number;
  /** Every part has been correct at some check. */
  readonly solved?: boolean;
  /** The time of the last change, in ms since 1970. */
  readonly when: number;
}

export const isAttempt = (value: unknown): value is Attempt =>
  isTable(value) &&
  Array.isArray(value.answers) &&
  value.answers.every((answer) => typeof answer === 'string') &&
  Number.isInteger(value.score ?? 0) &&
  typeof (value.solved ?? false) === 'boolean' &&
  Number.isFinite(value.when);

export const storedAttempts = (): StoredTable<Attempt> => readTable('practice', isAttempt);

export const attemptAt = (kind: KindId, seed: number): Attempt =>
  storedAttempts().entries[`${kind}/${seed}`] ?? { answers: [], when: 0 };

/** Keeps the later answers and the earlier score. */
export function mergedAttempt(a: Attempt, b: Attempt): Attempt {
  const [earlier, later] = b.when < a.when ? [b, a] : [a, b];
  const score = earlier.score ?? later.score;
  return { ...later, ...(score !== undefined && { score }), ...(earlier.solved && { solved: true }) };
}

export function saveAttempt(kind: KindId, seed: number, change: Partial<Omit<Attempt, 'when'>>): void {
  const before = attemptAt(kind, seed);
  const when = Math.max(Date.now(), before.when);
  updateTable(storedAttempts(), {
    [`${kind}/${seed}`]: mergedAttempt(before, { ...before, ...change, when }),
  });
}

/** How many problems of a kind are solved, and the one to continue with. */
export function progressIn(kind: KindId): { readonly solved: number; readonly next: number } {
  const attempts = Object.entries(storedAttempts().entries)
    .filter(([key]) => key.startsWith(`${kind}/`))
    .sort(([, a], [, b]) => b.when - a.when);
  let next = Number(attempts[0]?.[0].split('/')[1] ?? 1);
  while (attemptAt(kind, next).solved) next = seedAfter(next);
  return { solved: attempts.filter(([, { solved }]) => solved).length, next };
}
