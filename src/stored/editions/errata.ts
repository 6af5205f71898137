/** Writes the corrections of `compat/errata.yaml` into an edition's text, so that they appear wherever the false passage does. */
import { type Block, type Inline, type Lesson, type Step } from '../../course/lesson/lesson.ts';

export interface Erratum {
  /** Words that occur only in the false passages. */
  readonly quotes: readonly string[];
  readonly correction: string;
}

/** The corrections of the false passages anywhere in `content`. */
export function correctionsIn(content: unknown, errata: readonly Erratum[]): readonly Inline[] {
  const text = JSON.stringify(content);
  return errata
    .filter(({ quotes }) => quotes.some((quote) => text.includes(quote)))
    .flatMap(({ correction }): readonly Inline[] => [
      { kind: 'strong', text: [{ kind: 'text', text: ' Correction:' }] },
      { kind: 'text', text: ` ${correction}` },
    ]);
}

/** A correction adds no block, because saved positions count them. */
export function withErrata(lesson: Lesson, errata: readonly Erratum[]): Lesson {
  const correctionsOf = (...parts: readonly unknown[]): readonly Inline[] => correctionsIn(parts, errata);

  function correctedBlock(block: Block, index: number, { blocks, title, fig }: Step): Block {
    // Any earlier, it could give the answer away.
    if (block.kind === 'predict') return { ...block, why: [...block.why, ...correctionsOf(block)] };
    if (block.kind !== 'prose' && block.kind !== 'note') return block;
    // A title or a figure has no room for a correction, so the passage that goes with it takes it.
    const passageOf = (at: number): number =>
      blocks.findLastIndex(({ kind }, i) => kind === 'prose' && i < at);
    const figures = blocks.filter(({ kind }, i) => kind === 'figure' && passageOf(i) === index);
    const text = correctionsOf(
      block,
      figures,
      block.kind === 'prose' && passageOf(index) < 0 && [title, fig],
    );
    return text.length === 0 ? block : { ...block, prose: [...block.prose, { kind: 'paragraph', text }] };
  }

  if (correctionsOf(lesson).length === 0) return lesson;
  const { steps, task } = lesson;
  return {
    ...lesson,
    steps: steps.map((step) => ({
      ...step,
      blocks: step.blocks.map((block, index) => correctedBlock(block, index, step)),
      ...(step.headlines && { headlines: step.headlines.map((one) => [...one, ...correctionsOf(one)]) }),
    })),
    ...(task && { task: { ...task, why: [...task.why, ...correctionsOf(task)] } }),
  };
}
