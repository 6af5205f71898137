/** Reads `lessons/relatives.yaml`. */
import * as v from 'valibot';
import { parse } from 'yaml';
import type { Relative } from '../../src/app/glossary/relative.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { writeRoute } from '../../src/playback/links/route.ts';

const names = v.optional(v.array(v.string()), []);
const schema = v.record(
  v.string(),
  v.array(
    v.strictObject({
      name: v.string(),
      also: names,
      keywords: names,
      says: v.string(),
      sources: v.pipe(
        v.record(v.string(), v.pipe(v.string(), v.regex(/^https?:\/\/\S+$/, 'Expected a web address'))),
        v.minEntries(1, 'Expected a source'),
      ),
    }),
  ),
);

const idOf = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll("'s", '')
    .replace(/[^\p{L}\p{N}-]+/gu, '_');

/** The entries in alphabetical order. Those of a missing lesson are left out, so that a course can drop lessons. */
export function readRelatives(text: string, lessons: readonly Lesson[]): readonly Relative[] {
  const parsed = v.safeParse(schema, parse(text));
  if (!parsed.success) throw new Error(`lessons/relatives.yaml: ${v.summarize(parsed.issues)}`);
  return lessons
    .flatMap(({ id, title }) =>
      (parsed.output[id] ?? []).map((entry) => ({
        ...entry,
        id: idOf(entry.name),
        // A formula such as 2f + 1 stays on one line.
        says: entry.says.replace(/ ([+=]) /g, '\u00A0$1\u00A0'),
        sources: Object.entries(entry.sources).map(([citation, url]) => ({ citation, url })),
        lesson: { id, title, href: writeRoute({ page: 'lesson', lesson: id }) },
      })),
    )
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { sensitivity: 'base' }));
}
