/** Reads `lessons/glossary.yaml`. */
import * as v from 'valibot';
import { parse } from 'yaml';
import { type GlossaryEntry, namesOf, termKey } from '../../src/app/glossary/glossary.ts';
import { stepHref } from '../../src/app/course/step-link.ts';
import { termsIn } from '../../src/features/search/documents.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { protocols } from '../../src/protocols/index.ts';

const names = v.optional(v.array(v.string()), []);
const schema = v.record(
  v.string(),
  v.array(
    v.strictObject({
      term: v.string(),
      in: v.optional(v.array(v.picklist(Object.keys(protocols))), []),
      also: names,
      forms: names,
      jargon: v.optional(v.boolean(), false),
      means: v.string(),
    }),
  ),
);

/** The stop at which a lesson first marks one of these names, or else its beginning. */
function definitionHref(lesson: Lesson, written: readonly string[]): string {
  const keys = written.map(termKey);
  for (const [i, step] of lesson.steps.entries()) {
    const at = step.blocks.findIndex((block) => termsIn(block).some((term) => keys.includes(termKey(term))));
    if (at < 0) continue;
    const stops = stopOutlinesOf(step, i);
    // An explanation or a note is withheld until the questions before it are answered.
    const isProse = step.blocks[at]!.kind === 'prose';
    const stop = stops.findLast(
      ({ blocks: [from], answers }) => from <= at || (!isProse && answers.some((asked) => asked <= at)),
    );
    return stepHref(lesson, step, stop?.stopNumber);
  }
  return stepHref(lesson, lesson.steps[0]!);
}

/** Omits variants whose title contains another's, such as Multi-Paxos beside Paxos. */
function scopeOf(ids: readonly string[], term: string): string {
  const titles = ids.map((id) => protocols[id]!.title);
  if (titles.includes(term)) return '';
  return titles
    .filter((title) => !titles.some((other) => other !== title && title.includes(other)))
    .join(', ');
}

/** The entries in alphabetical order. Those of a missing lesson are left out, so that a course can drop lessons. */
export function readGlossary(text: string, lessons: readonly Lesson[]): readonly GlossaryEntry[] {
  const parsed = v.safeParse(schema, parse(text));
  if (!parsed.success) throw new Error(`lessons/glossary.yaml: ${v.summarize(parsed.issues)}`);
  return lessons
    .flatMap((lesson) =>
      (parsed.output[lesson.id] ?? []).map((entry) => ({
        ...entry,
        id: [entry.term.replaceAll(' ', '_').replace(/[^\w-]/g, ''), ...entry.in.slice(0, 1)]
          .join('.')
          .toLowerCase(),
        scope: scopeOf(entry.in, entry.term),
        lesson: { id: lesson.id, title: lesson.title, href: definitionHref(lesson, namesOf(entry)) },
      })),
    )
    .sort((a, b) => a.term.localeCompare(b.term, 'en', { sensitivity: 'base' }));
}
