/** Gives images, tables and code blocks parts of their own, because a part cannot break across sheets. */
import type { Block } from '../../../course/lesson/lesson.ts';
import { type Inline, type Passage, type Prose, textsIn } from '../../../course/lesson/rich-text.ts';

/** Table rows or lines of code in one part. They fit on a sheet even if each wraps once. */
const ROWS = 20;

const hasImage = (text: readonly Inline[]): boolean =>
  text.some((piece) => (typeof piece.text === 'string' ? piece.kind === 'image' : hasImage(piece.text)));

/** Whether a block may be too tall to share a part with the step's figure. */
export const isTall = (block: Block): boolean =>
  'prose' in block &&
  (block.prose.some(({ kind }) => kind === 'table' || kind === 'code') ||
    textsIn(block.prose).some(hasImage));

const chunks = <T>(rows: readonly T[]): readonly (readonly T[])[] =>
  Array.from({ length: Math.max(1, Math.ceil(rows.length / ROWS)) }, (_, i) =>
    rows.slice(i * ROWS, (i + 1) * ROWS),
  );

function splitPassage(passage: Passage): Prose {
  if (passage.kind === 'code')
    return chunks(passage.code.split('\n')).map((lines) => ({ ...passage, code: lines.join('\n') }));
  if (passage.kind === 'table')
    return chunks(passage.rows.slice(1)).map((rows) => ({ ...passage, rows: [passage.rows[0]!, ...rows] }));
  return [passage];
}

/** A tall block as one block per passage. A long table repeats its header. */
export const splitTall = <Text extends Extract<Block, { readonly prose: Prose }>>(
  block: Text,
): readonly Text[] =>
  isTall(block)
    ? block.prose.flatMap(splitPassage).map((passage) => ({ ...block, prose: [passage] }))
    : [block];
