/** Finds the words of a lesson that open a definition. */
import { type Block, type Inline, type Lesson, textsIn } from '../../course/lesson/lesson.ts';
import type { LinePart } from '../../playback/player/stop-cue.ts';
import { type GlossaryEntry, meaningsIn, termKey } from './glossary.ts';

/** A part of a piece of text. It has no meanings if it is not a term. */
export interface TermSpan {
  readonly text: string;
  readonly meanings: readonly GlossaryEntry[];
}

/** Leaves out text that is part of a control: answer options, and the question that opens a note. */
function textsOf(block: Block): readonly (readonly Inline[])[] {
  if (block.kind === 'predict') return [block.why];
  if (block.kind === 'prose') return textsIn(block.prose);
  if (block.kind !== 'note' || block.note === 'speaker' || block.note === 'source') return [];
  return textsIn(block.prose.slice(block.note === 'ask' && block.prose.length > 1 ? 1 : 0));
}

const leaves = (text: readonly Inline[]): readonly Inline[] =>
  text.flatMap((piece) =>
    piece.kind === 'link' ? [] : typeof piece.text === 'string' ? [piece] : leaves(piece.text),
  );

/** Matches whole names, longest first, as the only capturing group. */
function jargonPattern(glossary: readonly GlossaryEntry[]): RegExp {
  const names = glossary
    .flatMap(({ jargon, term }) => (jargon ? [term.replace(/[^\w ]/g, '\\$&')] : []))
    .sort((a, b) => b.length - a.length);
  return new RegExp(`(?<![\\w-])((?:${names.join('|')})s?)(?![\\w-])`, 'i');
}

/** A capitalized name must match exactly: the verb "prepares" does not refer to a Prepare message. */
const isMentionOf = ({ jargon, term }: GlossaryEntry, text: string): boolean =>
  jargon && (/^[A-Z]/.test(term) ? text.startsWith(term) : termKey(text) === termKey(term));

/** The terms in each piece of text: every `[[term]]`, and the first mention of any other jargon. */
export function lessonTerms(
  glossary: readonly GlossaryEntry[],
  lesson: Lesson,
): ReadonlyMap<Inline, readonly TermSpan[]> {
  const protocols = [lesson.protocol, lesson.beside?.protocol ?? lesson.protocol];
  const pieces = lesson.steps.flatMap(({ blocks }) => blocks.flatMap(textsOf)).flatMap(leaves);
  const found = new Map<Inline, readonly TermSpan[]>();
  const linked = new Set<GlossaryEntry>();
  const link = (text: string, meanings: readonly GlossaryEntry[]): TermSpan => {
    for (const entry of meanings) linked.add(entry);
    return { text, meanings };
  };
  const mention = (text: string): TermSpan =>
    link(
      text,
      meaningsIn(glossary, text, protocols).filter((entry) => !linked.has(entry) && isMentionOf(entry, text)),
    );
  const keep = (piece: Inline, runs: readonly TermSpan[]): void => {
    if (runs.some(({ meanings }) => meanings.length > 0)) found.set(piece, runs);
  };
  for (const piece of pieces)
    if (piece.kind === 'term') keep(piece, [link(piece.text, meaningsIn(glossary, piece.term, protocols))]);
  if (!/^en\b/i.test(lesson.lang)) return found;
  const pattern = jargonPattern(glossary);
  for (const piece of pieces) {
    if (piece.kind === 'text')
      keep(
        piece,
        piece.text.split(pattern).map((text, i) => (i % 2 === 1 ? mention(text) : { text, meanings: [] })),
      );
    else if (piece.kind === 'code' && pattern.exec(piece.text)?.[0] === piece.text)
      keep(piece, [mention(piece.text)]);
  }
  return found;
}

/** The spans of a piece, which may be half of one in `terms`. */
export function spansOf(
  terms: ReadonlyMap<Inline, readonly TermSpan[]>,
  piece: LinePart,
): readonly TermSpan[] | undefined {
  if (!piece.cut) return terms.get(piece);
  let start = -piece.cut.at;
  return terms.get(piece.cut.whole)?.flatMap(({ text, meanings }) => {
    const shared = text.slice(Math.max(0, -start), Math.max(0, piece.text.length - start));
    start += text.length;
    return shared === '' ? [] : [{ text: shared, meanings }];
  });
}
