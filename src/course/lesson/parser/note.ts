/** Notes: quotes that start with a marker such as `[!speaker]`. */
import type { Blockquote } from 'mdast';
import { didYouMean, nearestWord } from '../../../engine/spelling.ts';
import type { ParseContext } from './context.ts';
import { startOf } from './inline.ts';
import { type Block, type Inline, plain, textsIn } from '../lesson.ts';
import { passagesOf } from './prose.ts';

const kinds = ['speaker', 'ask', 'key', 'detail', 'source', 'answers', 'headline'] as const;

export const MAX_HEADLINE_LENGTH = 160;

/** The questions that a step answers. They belong to the step, and are never shown. */
export interface AnswersNote {
  readonly kind: 'answers';
  readonly questions: readonly string[];
}

export interface HeadlineNote {
  readonly kind: 'headline';
  readonly line: number;
  readonly text: readonly Inline[];
}

export type ParsedNote = Block | AnswersNote | HeadlineNote;

/** Reads a note; undefined for an ordinary quote. A damaged marker is an error, or the audience would see a speaker note. */
export function readNote(quote: Blockquote, context: ParseContext): ParsedNote | undefined {
  const [line] = startOf(quote);
  const [first, ...rest] = quote.children;
  if (first?.type !== 'paragraph') return undefined;
  const [opening, ...words] = first.children;
  if (opening?.type !== 'text') return undefined;
  const [marker, prefix = '', name = ''] = /^(\[\s?!\s?|!\[|[[!])(\w+)\s?!?\]?\s*/.exec(opening.value) ?? [];
  // An ordinary quote may well start with "[source]" or "[details]".
  if (
    marker === undefined ||
    (!prefix.startsWith('[!') && nearestWord(name, kinds.slice(0, 3)) === undefined)
  )
    return undefined;
  const note = kinds.find((kind) => kind === name.toLowerCase());
  if (!note)
    context.report(
      line,
      5,
      `unknown note "${name}"`,
      didYouMean(name, kinds) ?? `use one of: ${kinds.join(' ')}`,
    );
  else if (!/^\[\s?!\s?\w+\s?\]/.test(marker))
    context.report(line, 3, `"${marker.trim()}" is not a note marker`, `write [!${note}]`);
  const value = opening.value.slice(marker.length);
  const children =
    value === '' ? words.slice(words[0]?.type === 'break' ? 1 : 0) : [{ ...opening, value }, ...words];
  const prose = passagesOf(children.length > 0 ? [{ ...first, children }, ...rest] : rest, context);
  if (prose.length === 0 && note !== 'headline')
    context.report(line, 1, `this ${name} note is empty`, 'write its text on the next line, after >');
  if (note === 'headline') {
    const [text = [], ...more] = textsIn(prose);
    if (more.length > 0 || plain(text).length > MAX_HEADLINE_LENGTH)
      context.report(
        line,
        1,
        `a headline is one paragraph of at most ${MAX_HEADLINE_LENGTH} characters`,
        'keep it to about twelve words, and leave a blank line below it',
      );
    return { kind: note, line, text };
  }
  // Lines without list markers run together in one paragraph.
  if (note === 'answers')
    return {
      kind: note,
      questions: textsIn(prose).flatMap((text) =>
        plain(text)
          .trim()
          .split(/(?<=[?؟])\s+|(?<=？)\s*/),
      ),
    };
  return { kind: 'note', line, note: note ?? 'speaker', prose };
}
