/** Finds the `predict` blocks in an item's text. They mark their answers, so they must never be shown as code. */
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';

export interface QuestionBlock {
  /** The index of its first line. */
  readonly start: number;
  /** As written, with the fences. */
  readonly lines: readonly string[];
}

export function questionBlocksIn(markdown: string): readonly QuestionBlock[] {
  const blocks: { readonly start: number; readonly lines: string[] }[] = [];
  let fence: OpenFence | undefined;
  for (const [i, line] of markdown.split('\n').entries()) {
    const before = fence;
    fence = fenceAfter(fence, line.replace(/^[\s>]+/, ''));
    if (!/^\W*(?:predict|question|quiz)/i.test((before ?? fence)?.info ?? '')) continue;
    if (before) blocks.at(-1)!.lines.push(line);
    else blocks.push({ start: i, lines: [line] });
  }
  return blocks;
}

/** Blanks the lines of each block, so that the others keep their numbers. */
export function withoutQuestions(markdown: string, blocks = questionBlocksIn(markdown)): string {
  const lines = markdown.split('\n');
  for (const block of blocks) lines.fill('', block.start, block.start + block.lines.length);
  return lines.join('\n');
}
