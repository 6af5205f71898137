/** The text of a step that students see, taken piece by piece from what the parser read. Whatever it skipped cannot get in. */
import type { RootContent } from 'mdast';
import { actionFence, isActions } from '../../lesson/files/action-markdown.ts';
import { blocksOfStop } from '../../lesson/ids/assign-ids.ts';
import type { AnyTask, Block, Step } from '../../lesson/lesson.ts';
import { cleanScript, cleanTaskLine } from '../../lesson/parser/blocks.ts';
import { fenceKind } from '../../lesson/parser/fences.ts';
import { cleanFigureLine } from '../../lesson/parser/figure.ts';
import type { ScannedText } from '../../lesson/parser/parse.ts';
import { stopOutlinesOf } from '../../lesson/stops.ts';

export const OMITTED = 'Omitted from this copy.';

interface Piece {
  readonly line: number;
  readonly text: string;
}

const startOf = ({ position }: RootContent): number => position!.start.line;

const linesOf = ({ position }: RootContent, { lines }: ScannedText): readonly string[] =>
  lines.slice(position!.start.line - 1, position!.end.line);

const CLEANERS = {
  check: cleanScript,
  figure: cleanFigureLine,
  challenge: cleanTaskLine,
  task: cleanTaskLine,
};

/** Without its comments, and without the attempts that test a task. */
function fenceText(node: RootContent, block: Block | AnyTask, source: ScannedText): string {
  const lines = linesOf(node, source);
  if (!(block.kind in CLEANERS)) return lines.join('\n');
  const clean = CLEANERS[block.kind as keyof typeof CLEANERS];
  const tests = ('cases' in block ? (block.cases ?? []) : []).flatMap((one) => [one, ...one.moves]);
  return lines
    .map((text, i) => ({ text: text.trim(), line: startOf(node) + i, column: 1 }))
    .filter(({ line }) => tests.every((one) => one.line !== line))
    .map((one, i, all) => (i === 0 || i === all.length - 1 ? one : clean(one)).text)
    .join('\n');
}

export function taskText(task: AnyTask, source: ScannedText): string {
  return fenceText(
    source.nodes.find((node) => startOf(node) === task.line)!,
    task,
    source,
  );
}

/** A note can decide where a stop begins. Such a note keeps its place, without its words. */
function inPlaceOfNote({ blocks }: Step, note: Block): string | undefined {
  const at = blocks.indexOf(note);
  const separates = ['prose', 'figure'].includes(blocks[at - 1]?.kind ?? '') && at + 1 < blocks.length;
  return separates || (at === 0 && blocks.every(({ kind }) => kind === 'note'))
    ? `> [!speaker] ${OMITTED}`
    : undefined;
}

function nodeText(
  node: RootContent,
  step: Step,
  source: ScannedText,
  isSearched: boolean,
): string | undefined {
  const text = linesOf(node, source).join('\n');
  const block = step.blocks.find(({ kind, line }) => kind !== 'prose' && line === startOf(node));
  if (node.type === 'code' && fenceKind(node.lang))
    return block && !isActions(block) ? fenceText(node, block, source) : undefined;
  if (block?.kind === 'note' && block.note === 'speaker') return inPlaceOfNote(step, block);
  if (node.type === 'blockquote' && /^[\s>]*\[\s?!\s?answers/i.test(text))
    return isSearched ? text : undefined;
  return ['paragraph', 'list', 'table', 'blockquote', 'code', 'math'].includes(node.type) ? text : undefined;
}

/** A passage knows only where it ends, and that may be at an id in a paragraph of its own. */
function firstLineOf(block: Block, nodes: readonly RootContent[], source: ScannedText): number {
  if (block.kind !== 'prose') return block.line;
  const isId = (node: RootContent): boolean =>
    /^\s*(\{(#|focus=)[^{}]*\}\s*)+$/.test(linesOf(node, source).join());
  return startOf(nodes.findLast((node) => startOf(node) <= block.prose[0]!.endLine! && !isId(node))!);
}

/** The Markdown of each stop of a step. `isSearched` keeps the questions that only search reads. */
export function stopTexts(
  step: Step,
  source: ScannedText,
  isSearched: boolean,
): readonly (readonly string[])[] {
  const below = source.nodes.filter((node) => startOf(node) > step.line);
  const end = below.findIndex(({ type }) => type === 'heading');
  const nodes = end < 0 ? below : below.slice(0, end);
  const stops = stopOutlinesOf(step, 0);
  const actions = stops.flatMap((stop) => {
    const own = blocksOfStop(step, stop);
    const named = own.some(({ kind }) => kind === 'prose') ? undefined : own.find(isActions);
    return step.blocks
      .slice(...stop.blocks)
      .filter(isActions)
      .map((block): Piece => ({
        // An action at the end of a line of text follows its paragraph.
        line: block.line + 0.5,
        text: actionFence(
          block,
          true,
          block.id ?? (block === named && !isSearched ? step.stops![stop.stopNumber] : undefined),
        ),
      }));
  });
  const pieces = [
    ...nodes.flatMap((node): readonly Piece[] => {
      const text = nodeText(node, step, source, isSearched);
      return text === undefined ? [] : [{ line: startOf(node), text }];
    }),
    ...actions,
  ].sort((a, b) => a.line - b.line);
  const starts = stops.map(({ blocks: [first] }, i) =>
    i === 0 ? 0 : step.blocks[first] ? firstLineOf(step.blocks[first], nodes, source) : Infinity,
  );
  return starts.map((start, i) =>
    pieces.filter(({ line }) => line >= start && line < (starts[i + 1] ?? Infinity)).map(({ text }) => text),
  );
}
