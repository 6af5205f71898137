/** Writes a lesson's derived ids into its text, after which no edit can change them by accident. */
import { stopOutlinesOf } from '../stops.ts';
import { blocksOfStop, explicitStopId } from './assign-ids.ts';
import type { Lesson, Step } from '../lesson.ts';

/** An id that the text does not state, and its line with the id added. */
export interface MissingId {
  readonly what: 'step' | 'stop' | 'question' | 'option';
  readonly line: number;
  readonly replacement: string;
}

const FENCE = /^\s*(?:`{3,}|~{3,})\s*\w+/;
const HAS_ATTRIBUTE_ID = /[\s{]#[a-z\d]/;
const hasAttributeId = (attributes: string): boolean =>
  HAS_ATTRIBUTE_ID.test(attributes.replace(/["“„][^"”]*["”]/g, ''));

function* missingIn(step: Step, source: readonly string[]): Generator<MissingId> {
  const at = (line: number): string => source[line - 1]!.trimEnd();
  const onFence = (what: MissingId['what'], line: number, id: string): MissingId => ({
    what,
    line,
    replacement: at(line).replace(FENCE, `$& #${id}`),
  });

  const heading = at(step.line).replace(/\s#+$/, '');
  const opened = heading.endsWith('}') ? heading.lastIndexOf('{') : -1;
  if (opened < 0) yield { what: 'step', line: step.line, replacement: `${heading} {#${step.id}}` };
  else if (!hasAttributeId(heading.slice(opened)))
    yield {
      what: 'step',
      line: step.line,
      replacement: `${heading.slice(0, opened)}{#${step.id} ${heading.slice(opened + 1)}`,
    };

  for (const stop of stopOutlinesOf(step, 0)) {
    const blocks = blocksOfStop(step, stop);
    if (explicitStopId(blocks) !== undefined) continue;
    const id = step.stops![stop.stopNumber]!;
    // A stop with neither a passage nor a fence has no place for an id, and no wording that could change it.
    const anchor = blocks.find(
      ({ kind, line }) =>
        kind === 'prose' || (['do', 'given', 'challenge'].includes(kind) && FENCE.test(at(line))),
    );
    if (anchor?.kind === 'prose') {
      const { kind, endLine = anchor.line } = anchor.prose.at(-1)!;
      const separator = kind === 'paragraph' && !/^\s*[$`~]+$/.test(at(endLine)) ? ' ' : '\n\n';
      yield { what: 'stop', line: endLine, replacement: `${at(endLine)}${separator}{#${id}}` };
    } else if (anchor) yield onFence('stop', anchor.line, id);
  }

  for (const block of step.blocks) {
    if (block.kind !== 'predict') continue;
    if (!hasAttributeId(at(block.line))) yield onFence('question', block.line, block.id!);
    for (const { line, id } of block.options)
      if (!at(line).endsWith(`{#${id!}}`))
        yield { what: 'option', line, replacement: `${at(line)} {#${id!}}` };
  }
}

/** The ids of `lesson` that are not written in `text`, from which it was parsed. */
export function missingIds(text: string, lesson: Pick<Lesson, 'steps'>): readonly MissingId[] {
  const source = text.split(/\r\n?|\n/);
  return lesson.steps.flatMap((step) => [...missingIn(step, source)]);
}

/** The text with every id written out, including the lesson's own. */
export function addIds(text: string, lesson: Lesson): string {
  const source = text.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  for (const { line, replacement } of missingIds(source.join('\n'), lesson)) source[line - 1] = replacement;
  const first = source.findIndex((line) => line.trim() !== '');
  // YAML would read an id such as 2024 or true as something other than a string.
  const idLine = `id: ${/^(\d|(true|false|null)$)/.test(lesson.id) ? `"${lesson.id}"` : lesson.id}`;
  if (source[first]!.trim() !== '---') source.unshift('---', idLine, '---', '');
  else if (!source.slice(first, lesson.steps[0]!.line).some((line) => /^id\s*:/i.test(line)))
    source.splice(first + 1, 0, idLine);
  return source.join('\n').replaceAll('\n', text.includes('\r\n') ? '\r\n' : '\n');
}
