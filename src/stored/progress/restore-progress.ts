/** The door for the progress that a browser has saved. Every page loads it, so it does without the library for schemas. */
import { movedLessons, renamedLessons } from '../ids/moved-lessons.ts';

/** Progress in one lesson. The optional fields are missing from earlier releases' records. */
export interface Progress {
  /** The index of the furthest step reached, as of the last visit, and its id. */
  readonly furthest: number;
  readonly step?: string | undefined;
  /** The ids of the steps that have been on screen. */
  readonly seen?: readonly string[] | undefined;
  readonly done: boolean;
  /** The address last visited, and when, in ms since 1970. */
  readonly at?: string | undefined;
  readonly when?: number | undefined;
}

type ByLesson = Readonly<Record<string, Progress>>;

export function isProgress(value: unknown): value is Progress {
  const { furthest, done } = (value ?? {}) as Partial<Progress>;
  return Number.isInteger(furthest) && typeof done === 'boolean';
}

/** Damage to an optional field does not cost the record. */
const withoutDamage = ({ seen, at, ...rest }: Progress): Progress => ({
  ...rest,
  ...(Array.isArray(seen) && { seen: seen as readonly string[] }),
  ...(typeof at === 'string' && { at }),
});

/**
 * Progress in today's lessons. One without a record has that of its former name. Of a lesson that was merged into it, it
 * has only the place at which to continue, because the user has not seen the rest.
 */
export function restoreProgress(stored: ByLesson): ByLesson {
  const all: Record<string, Progress> = Object.fromEntries(
    Object.entries(stored).map(([lesson, progress]) => [lesson, withoutDamage(progress)]),
  );
  for (const [former, current] of movedLessons) {
    const old = all[former];
    delete all[former];
    if (old)
      all[current] ??= renamedLessons.has(former)
        ? old
        : { furthest: 0, done: false, at: old.done ? undefined : old.at, when: old.when };
  }
  return all;
}

/** The finished lessons that have since been merged into others. */
export const finishedEarlier = (stored: ByLesson): readonly string[] =>
  [...movedLessons.keys()].filter((id) => stored[id]?.done && !renamedLessons.has(id));
