/** Records the stops and what-ifs shown in this window, in sessionStorage. */

import * as v from 'valibot';
import { readAs } from '../../playback/player/validation.ts';

/** An entry of the lecture record. */
const entrySchema = v.object({
  /** Its address. */
  hash: v.pipe(v.string(), v.startsWith('#/lesson/')),
  /** The title of the step. */
  step: v.string(),
  /** When, ms since 1970. */
  at: v.number(),
});
export type RecordEntry = Readonly<v.InferOutput<typeof entrySchema>>;

/** More than any lecture shows. */
const MAX_ENTRIES = 400;

const key = (lesson: string): string => `parley.seen.${lesson}`;

/** Whether the entry contains user actions. */
export const isWhatIf = ({ hash }: Pick<RecordEntry, 'hash'>): boolean => /[?&]v?do=/.test(hash);

/** Strips the viewed moment from a URL, leaving the position and user actions. */
const withoutMoment = (hash: string): string => hash.replace(/[?&](at|stop|rev|vfrom|vdo|vat)=[^&]*/g, '');

/** Appends an entry. A continued what-if replaces its earlier entry. */
export function withEntry(before: readonly RecordEntry[], now: RecordEntry): readonly RecordEntry[] {
  const last = before[before.length - 1];
  if (last?.hash === now.hash) return before;
  const isOneTale =
    last !== undefined &&
    isWhatIf(last) &&
    isWhatIf(now) &&
    withoutMoment(now.hash).startsWith(withoutMoment(last.hash));
  return [...(isOneTale ? before.slice(0, -1) : before), now].slice(-MAX_ENTRIES);
}

/** Everything shown of a lesson so far, oldest first. Never throws. */
export function recordOf(lesson: string): readonly RecordEntry[] {
  try {
    const list: unknown = JSON.parse(sessionStorage.getItem(key(lesson)) ?? '[]');
    return Array.isArray(list) ? list.flatMap((one) => readAs(entrySchema, one) ?? []) : [];
  } catch {
    return [];
  }
}

/** Records the current position, ignoring storage errors. */
export function addToRecord(lesson: string, hash: string, step: string): void {
  try {
    const before = recordOf(lesson);
    const after = withEntry(before, { hash, step, at: Date.now() });
    if (after !== before) sessionStorage.setItem(key(lesson), JSON.stringify(after));
  } catch {
    // The record is optional.
  }
}
