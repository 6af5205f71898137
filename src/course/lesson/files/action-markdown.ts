/** Writes a block of actions as the Markdown that gives it. */
import type { Block } from '../lesson.ts';

export type ActionsBlock = Extract<Block, { readonly kind: 'do' | 'given' }>;

export const isActions = (block: Block): block is ActionsBlock =>
  block.kind === 'do' || block.kind === 'given';

/** Actions that are not `isSeen` invite no move and reveal nothing. */
export function actionLines(block: ActionsBlock, isSeen: boolean): readonly string[] {
  if (!isSeen || block.kind === 'given') return block.lines.map(({ text }) => text);
  return [
    ...(block.reveal ? ['reveal'] : []),
    ...(block.montage ? ['montage'] : []),
    ...block.lines.flatMap(({ text, invitation }) =>
      invitation === undefined ? text : [invitation === '' ? 'your move' : `your move: ${invitation}`, text],
    ),
  ];
}

/** Each block needs its own fence, because a second run catches up with the first between blocks. */
export function actionFence(block: ActionsBlock, isSeen: boolean, id?: string): string {
  const lines = actionLines(block, isSeen);
  const impossible = block.kind === 'given' && block.impossible ? ' impossible=yes' : '';
  return `\`\`\`${block.kind}${id ? ` #${id}` : ''}${impossible}\n${lines.join('\n') || 'stop'}\n\`\`\``;
}
