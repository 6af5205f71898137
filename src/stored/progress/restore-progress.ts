/** The door for the progress that a browser has saved. Every page loads it. */
import * as v from 'valibot';
import { movedLessons, renamedLessons } from '../ids/moved-lessons.ts';

/** Earlier releases did not save such a field, and damage to it does not cost the record. */
const later = <Schema extends v.GenericSchema>(field: Schema) => v.fallback(v.optional(field), undefined);

const fields = {
  /** The index of the furthest step reached, as of the last visit, and its id. */
  furthest: v.pipe(v.number(), v.integer()),
  step: later(v.string()),
  /** The ids of the steps that have been on screen. */
  seen: later(v.array(v.string())),
  done: v.boolean(),
  /** The address last visited, and when, in ms since 1970. */
  at: later(v.string()),
  when: later(v.number()),
};

/** Fields that a later version adds are kept. */
const schema = v.looseObject(fields);

/** Progress in one lesson. */
export type Progress = Readonly<v.InferOutput<v.ObjectSchema<typeof fields, undefined>>>;

type ByLesson = Readonly<Record<string, Progress>>;

export const isProgress = (value: unknown): value is Progress => v.is(schema, value);

/**
 * Progress in today's lessons. One without a record has that of its former name. Of a lesson that was merged into it, it
 * has only the place at which to continue, because the user has not seen the rest.
 */
export function restoreProgress(stored: ByLesson): ByLesson {
  const all: Record<string, Progress> = Object.fromEntries(
    Object.entries(stored).map(([lesson, progress]) => [lesson, v.parse(schema, progress)]),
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
