/** The student's work on practice problems, stored in `parley.practice` by `KIND/SEED`. */
import * as v from 'valibot';
import { type KindId, seedAfter } from '../../course/lesson/course/problem-kinds.ts';
import { finite, strings } from '../../playback/player/validation.ts';
import { readTable, type StoredTable, updateTable } from '../../app/shell/stored-table.ts';

const attemptSchema = v.object({
  /** The text of each part's answer. */
  answers: strings,
  /** How many parts were correct at the first check; 0 if the solution was opened first. */
  score: v.nullish(v.pipe(v.number(), v.integer())),
  /** Every part has been correct at some check. */
  solved: v.nullish(v.boolean()),
  /** The time of the last change, in ms since 1970. */
  when: finite,
});
export type Attempt = Readonly<v.InferOutput<typeof attemptSchema>>;

export const isAttempt = (value: unknown): value is Attempt => v.is(attemptSchema, value);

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
