/** Where the stops of a lesson are in its text. Lines count from 1. */
import type { Lesson, Step } from '../../course/lesson/lesson.ts';
import { type StopOutline, stopOutlinesOf } from '../../course/lesson/stops.ts';

export interface StopLines {
  readonly step: string;
  readonly stop: string;
  readonly first: number;
  /** Where its words begin: those of its headline if it has one, or else its first passage. */
  readonly words: readonly [line: number, column: number];
}

const HEADLINE = /^\s*>\s*\[!headline\]\s*/i;
const FENCE = /^\s*(```|~~~)/;
/** Lines that cannot be part of the passage below them. */
const BOUNDARY = /^\s*($|=>|#|```|~~~)/;

/** A passage knows only the line in which its first paragraph ends. */
function firstLineOf({ blocks }: Step, index: number, lines: readonly string[]): number | undefined {
  const block = blocks[index];
  let line = block?.kind === 'prose' ? block.prose[0]?.endLine : undefined;
  if (line === undefined) return block?.line;
  while (line > 1 && !BOUNDARY.test(lines[line - 2]!)) line--;
  return Math.min(line, block!.line);
}

/** `index` is that of the marker's line. An empty headline has the words of the paragraph above it. */
function headlineWords(index: number, lines: readonly string[]): StopLines['words'] {
  const { length } = HEADLINE.exec(lines[index]!)![0];
  if (length < lines[index]!.length || lines[index + 1]?.startsWith('>')) return [index + 1, length + 1];
  const last = lines.findLastIndex((text, i) => i < index && text.trim() !== '');
  return [lines.findLastIndex((text, i) => i < last && BOUNDARY.test(text)) + 2, 1];
}

function startOf(step: Step, { stopNumber, blocks: [from] }: StopOutline, lines: readonly string[]): number {
  if (stopNumber === 0) return step.line;
  const before = step.blocks[from - 1]!;
  // Whatever follows a question belongs to the next stop, even a headline, which is no block.
  if (before.kind === 'predict')
    return lines.findIndex((text, i) => i >= before.line && FENCE.test(text)) + 2;
  return firstLineOf(step, from, lines)!;
}

/** In the order of the lesson's stops. `lesson` must have been read from `text`. */
export function stopLinesOf({ steps }: Lesson, text: string): readonly StopLines[] {
  const lines = text.split(/\r\n?|\n/);
  return steps.flatMap((step, index) =>
    stopOutlinesOf(step, index).map((outline): StopLines => {
      const first = startOf(step, outline, lines);
      const [from, to] = outline.blocks;
      const passage = step.blocks.findIndex(({ kind }, i) => i >= from && i < to && kind === 'prose');
      const headline = step.headlines?.[outline.stopNumber]?.length
        ? lines.findIndex((line, i) => i >= first - 1 && HEADLINE.test(line))
        : -1;
      return {
        step: step.id,
        stop: step.stops![outline.stopNumber]!,
        first,
        words:
          headline < 0 ? [firstLineOf(step, passage, lines) ?? first, 1] : headlineWords(headline, lines),
      };
    }),
  );
}

/** The index of the stop that has this line; the first, if the line is above them all. */
export const stopAtLine = (stops: readonly StopLines[], line: number): number =>
  Math.max(
    stops.findLastIndex(({ first }) => first <= line),
    0,
  );

/** The stop with these ids, or else the first of its step. */
export const stopCalled = (
  stops: readonly StopLines[],
  step: string | undefined,
  stop: string | undefined,
): StopLines | undefined =>
  stops.find((one) => one.step === step && one.stop === stop) ?? stops.find((one) => one.step === step);

/** Replaces the headlines of some stops, by `STEP/STOP`. A stop without a headline is left as it is. */
export function withHeadlinesReplaced(
  lesson: Lesson,
  text: string,
  sentences: ReadonlyMap<string, string>,
): { readonly text: string; readonly replaced: readonly string[] } {
  const lines = text.split(/\r\n?|\n/);
  const replaced: string[] = [];
  for (const { step, stop, words } of stopLinesOf(lesson, text).toReversed()) {
    const { headlines, stops } = lesson.steps.find(({ id }) => id === step)!;
    const sentence = sentences.get(`${step}/${stop}`)?.trim();
    if (!sentence || !headlines?.[stops!.indexOf(stop)]?.length) continue;
    const [line, column] = words;
    const goesOn = (next: string): boolean =>
      column > 1 ? /^\s*>\s*[^\s[]/.test(next) : !BOUNDARY.test(next) && !next.startsWith('>');
    let end = line;
    while (goesOn(lines[end] ?? '')) end++;
    const marker = / *\{(?:#|focus=)[^{}]*\}\s*$/.exec(lines[end - 1]!)?.[0] ?? '';
    const opening = lines[line - 1]!.slice(0, column - 1).replace(/\]$/, '] ');
    lines.splice(line - 1, end - line + 1, opening + sentence + marker);
    replaced.push(`${step}/${stop}`);
  }
  return { text: replaced.length > 0 ? lines.join('\n') : text, replaced };
}
