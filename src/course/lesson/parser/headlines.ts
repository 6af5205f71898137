/** Gives each `[!headline]` to its stop. Headlines are no blocks, so adding one changes neither the stops nor their ids. */
import { type Block, type Inline, plain, type Step } from '../lesson.ts';
import type { Report } from '../problem.ts';
import { stopOutlinesOf } from '../stops.ts';
import { type HeadlineNote, MAX_HEADLINE_LENGTH } from './note.ts';

/** A passage that was split from those before it carries the line of its actions. */
const firstLineOf = (block: Block): number =>
  (block.kind === 'prose' ? block.prose[0]?.endLine : undefined) ?? block.line;

/** A headline without words repeats the paragraph directly above it. */
function wordsOf({ text, line }: HeadlineNote, above: Block | undefined, report: Report): readonly Inline[] {
  if (text.length > 0) return text;
  const passage =
    above?.kind === 'prose' ? above.prose.findLast(({ endLine = 0 }) => endLine < line) : undefined;
  if (passage?.kind === 'paragraph' && plain(passage.text).length <= MAX_HEADLINE_LENGTH) return passage.text;
  report(
    line,
    1,
    'this headline note is empty',
    `write its text after the marker, or put it below a paragraph of at most ${MAX_HEADLINE_LENGTH} characters`,
  );
  return [];
}

/** A headline belongs to the stop of the block above it. Below a question, that is the next stop. */
export function withHeadlines(step: Step, notes: readonly HeadlineNote[], report: Report): Step {
  if (notes.length === 0) return step;
  const stops = stopOutlinesOf(step, 0);
  const byStop = new Map<number, HeadlineNote>();
  for (const note of notes) {
    const above = step.blocks.findLastIndex((block) => firstLineOf(block) < note.line);
    const { stopNumber, asks } = stops.find(({ blocks }) => above < blocks[1])!;
    const stop = asks === above ? stopNumber + 1 : stopNumber;
    const earlier = byStop.get(stop);
    if (earlier)
      report(
        note.line,
        1,
        `this stop already has a headline, in line ${earlier.line}`,
        'remove one, or move it below the text of another stop',
      );
    else byStop.set(stop, { ...note, text: wordsOf(note, step.blocks[above], report) });
  }
  return { ...step, headlines: stops.map((_, i) => byStop.get(i)?.text ?? []) };
}
