/** Separates speaker notes and comments from what students may see. */
import { nearestWord } from '../../engine/spelling.ts';
import { STARTS_WITH_ARROW } from '../lesson/parser/action-lines.ts';
import { fenceKind } from '../lesson/parser/fences.ts';
import { LESSON_NOTES, NOTE_LABEL, noteReader } from '../lesson/parser/foreign-notes.ts';
import { maskLiterals } from '../lesson/parser/markdown.ts';
import { plainSpaces } from '../lesson/parser/typography.ts';
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import { type Problem, problemAt } from '../lesson/problem.ts';
import { DEFINITION, endsSlide, isRule } from './boundaries.ts';

const COMMENT_START = /(?<!\\)<!(?:--|[–—])/;
const COMMENT_END = /-->|[–—]>|[→\uf0e0] *$/;

/** A line of text, divided. A line that is entirely private has no `text`. */
export interface DividedLine {
  readonly text?: string;
  readonly note?: string;
  /** `foreign` is the syntax of another slide tool. */
  readonly startsNote?: 'quote' | 'comment' | 'foreign';
}

/** The text after a speaker note's marker. A misspelled marker counts too, or the note would be published. */
function afterMarker(line: string): string | undefined {
  const [marker, name = ''] =
    /^[\s>*+\d.-]*(?:\\?\[\s?!\s?|> ?(?:!\[|[[!]))(\w+)\b(?!\][([])\s?!?\\?\]?\s*/.exec(plainSpaces(line)) ??
    [];
  return marker !== undefined && nearestWord(name, ['speaker'])
    ? plainSpaces(line).slice(marker.length)
    : undefined;
}

/** As in Markdown, a quote continues without `>` until a blank line or another block. */
const continuesQuote = (line: string): boolean =>
  !/^\s*($|#+\s|##|```|~~~)/.test(line) && !STARTS_WITH_ARROW.test(line) && !isRule(line);

interface Division {
  readonly divided: readonly DividedLine[];
  /** The index of the line that starts a fence or comment without an end. */
  readonly unclosed: number | undefined;
  /** Notes that may have been meant for the audience. */
  readonly notices: readonly Problem[];
}

function takeQuotesAndComments(lines: readonly string[]): Omit<Division, 'notices'> {
  let fence: OpenFence | undefined;
  let inside: DividedLine['startsNote'];
  let opened = 0;

  function takeComments(line: string): DividedLine {
    const isContinued = inside === 'comment';
    const notes: string[] = [];
    let text = '';
    for (let rest = line; ; inside = inside ? undefined : 'comment') {
      const found = inside ? COMMENT_END.exec(rest) : COMMENT_START.exec(maskLiterals(rest));
      if (inside) notes.push(rest.slice(0, found?.index).trim());
      else text += rest.slice(0, found?.index);
      if (!found) break;
      rest = rest.slice(found.index + found[0].length);
    }
    if (notes.length === 0) return { text };
    return {
      note: notes.join(' '),
      ...(text.trim() !== '' && { text }),
      ...(!isContinued && { startsNote: 'comment' }),
    };
  }

  const divided = lines.map((line, i): DividedLine => {
    if (inside === 'quote') {
      if (continuesQuote(line)) return { note: line.replace(/^\s*>\s?/, '') };
      inside = undefined;
    }
    if (!fence && !inside) {
      opened = i;
      const note = afterMarker(line);
      if (note !== undefined) return { note, startsNote: (inside = 'quote') };
    }
    const result = fence && !fenceKind(fence.info.split(' ')[0]) ? { text: line } : takeComments(line);
    fence = fenceAfter(fence, result.text ?? '');
    return result;
  });
  return { divided, unclosed: fence || inside === 'comment' ? opened : undefined };
}

function takeForeignNotes(
  lines: readonly DividedLine[],
  format: 'lecture' | 'lesson',
): Omit<Division, 'unclosed'> {
  const texts = lines.map(({ text = '' }) => text);
  const readNote = noteReader(
    texts,
    format === 'lesson' ? LESSON_NOTES : { endsNote: (_, i) => endsSlide(texts, i), acceptsLabel: true },
  );
  const notices: Problem[] = [];
  let fence: OpenFence | undefined;
  const divided = lines.map((line, i): DividedLine => {
    const found = fence ? undefined : readNote(i);
    if (!found) fence = fenceAfter(fence, texts[i]!);
    // Definitions follow the last slide, and so its notes, but belong to the whole file.
    if (!found || line.text === undefined || DEFINITION.test(line.text)) return line;
    const { text, note, isFirst } = found;
    if (isFirst && NOTE_LABEL.test(line.text))
      notices.push(
        problemAt(
          i + 1,
          1,
          'the rest of this slide is a private note, as in reveal.js',
          'to show it, write **Note:** in bold',
        ),
      );
    return {
      note: `${note} ${line.note ?? ''}`.trimEnd(),
      ...(text !== undefined && { text }),
      ...(isFirst && { startsNote: 'foreign' }),
    };
  });
  return { divided, notices };
}

/** Divides each line. Comments are taken first, because they can hide the markers of other notes. */
export function divideLines(lines: readonly string[], format: 'lecture' | 'lesson' = 'lecture'): Division {
  const { divided, unclosed } = takeQuotesAndComments(lines);
  return { ...takeForeignNotes(divided, format), unclosed };
}

const withoutBlankEnds = (lines: readonly string[]): string =>
  lines
    .slice(
      Math.max(
        0,
        lines.findIndex((line) => line.trim() !== ''),
      ),
    )
    .join('\n')
    .trimEnd();

/** The public text and the notes of some lines. */
export const joinLines = (
  lines: readonly DividedLine[],
): { readonly text: string; readonly notes: string } => ({
  text: withoutBlankEnds(lines.flatMap(({ text }) => text ?? [])),
  notes: withoutBlankEnds(
    lines.flatMap(({ note, startsNote }) =>
      startsNote === 'foreign' || (startsNote && note) ? ['', ...(note ? [note] : [])] : (note ?? []),
    ),
  ),
});

/** Splits Markdown into its public text and its notes. */
export function splitNotes(markdown: string): ReturnType<typeof joinLines> & Pick<Division, 'notices'> {
  const { divided, notices } = divideLines(markdown.split('\n'));
  return { ...joinLines(divided), notices };
}
