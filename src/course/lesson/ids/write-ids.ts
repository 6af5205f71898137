/** Adds ids to the text of a lesson, and verifies that nothing else changed. */
import { addIds } from './add-ids.ts';
import type { Decoded } from '../files/decode.ts';
import type { Lesson } from '../lesson.ts';

/** A lesson as JSON, without source positions and without the ids of passages and actions, which `stops` already lists. */
export const meaningOf = (lesson: Lesson): string =>
  JSON.stringify(lesson, function omit(this: { readonly kind?: string }, key: string, value: unknown) {
    const isStopId = key === 'id' && this.kind !== undefined && this.kind !== 'predict';
    if (isStopId || /^(line|endLine|column)$/.test(key)) return undefined;
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  });

/** The text with every id written out. `parse` yields no lesson for a text with errors. */
export async function writeIds(
  original: string,
  parse: (text: string) => Promise<Lesson | undefined>,
): Promise<Decoded> {
  const before = await parse(original);
  if (!before) return { ok: false, why: 'Correct the errors in the lesson before adding ids.' };
  const text = addIds(original, before);
  const after = await parse(text);
  return after && meaningOf(after) === meaningOf(before)
    ? { ok: true, text }
    : {
        ok: false,
        why: 'Ids were not added, because that would change the lesson. Put each action and comment on its own line, start each step with ##, and try again.',
      };
}
