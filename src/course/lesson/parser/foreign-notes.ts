/** Recognizes speaker notes in the syntax of other slide tools, which would otherwise be shown to students. */
import { STARTS_WITH_ARROW } from './action-lines.ts';
import { fenceKind } from './fences.ts';
import { maskLiterals } from './markdown.ts';
import { fenceAfter, type OpenFence } from './open-fence.ts';
import { plainSpaces } from './typography.ts';

interface DelimitedSyntax {
  readonly start: RegExp;
  /** Matches the delimiters that nest inside the note. Its group matches only those that open. */
  readonly delimiters: RegExp;
}

const DELIMITED: readonly DelimitedSyntax[] = [
  // Pandoc and Quarto
  {
    start: /^\s*:{3,}\s*(?:\{[^}]*\.(?:speaker-)?notes?\b[^}]*\}|(?:speaker[- ]?)?notes?\b)[\s:]*/i,
    delimiters: /^\s*:{3,}\s*([^\s:])|:{3,}\s*$/g,
  },
  // reveal.js
  { start: /<aside\s[^<>]*\bnotes\b[^<>]*>/i, delimiters: /(<aside\b)|<\/aside>/gi },
  // Beamer
  { start: /(?<!\\)\\note(?:<[^<>]*>|\[\w+\])*\{/, delimiters: /(?<!\\)(?:(\{)|\})/g },
];

/** After this line, reveal.js or remark takes the rest of the slide as a note. */
export const NOTE_LINE = /^\s*(?:(?:speaker )?notes?\s?:|\?{3,})\s*$/i;

/** reveal.js also takes this as the start of a note, but it may be an ordinary sentence. */
export const NOTE_LABEL = /^\s*(?:speaker )?notes?\s?:\s*(?=\S)/i;

/** A line that belongs to a note. `text` is its public part, if it has one. */
export interface NoteLine {
  readonly note: string;
  readonly text?: string;
  readonly isFirst?: boolean;
}

export interface NoteRules {
  /** Whether this line is beyond a note that has no closing delimiter. */
  readonly endsNote: (line: string, index: number) => boolean;
  readonly acceptsLabel: boolean;
}

/** In a lesson, actions and questions follow a note within the same step. */
export const LESSON_NOTES: NoteRules = {
  endsNote: (line) =>
    /^\s*(?:##(?!#)|#\s|-{3,}\s*$|>\s*\[!|\[[^[\]]+\]:\s*\S+\s*$)/.test(plainSpaces(line)) ||
    STARTS_WITH_ARROW.test(line) ||
    fenceKind(fenceAfter(undefined, line)?.info.split(' ')[0]) !== undefined,
  acceptsLabel: false,
};

interface NoteEnd {
  readonly index: number;
  /** The number of characters from the closing delimiter, and after it, to the end of the line. */
  readonly tail: number;
  readonly after: string;
}

/** `rest` follows the opening delimiter in the line `first`. A note is unclosed if the next one begins inside it. */
function findEnd(
  syntax: DelimitedSyntax,
  lines: readonly string[],
  first: number,
  rest: string,
): NoteEnd | undefined {
  let depth = 1;
  for (let index = first; index < lines.length; index++) {
    const line = index === first ? rest : lines[index]!;
    if (index > first && syntax.start.test(line)) return undefined;
    for (const found of line.matchAll(syntax.delimiters)) {
      depth += found[1] === undefined ? -1 : 1;
      if (depth > 0) continue;
      const after = line.slice(found.index + found[0].length);
      // A second note in the line must not be published as the text after the first.
      if (!syntax.start.test(after)) return { index, tail: line.length - found.index, after };
    }
  }
  return undefined;
}

/**
 * Returns a function to call for each line in order, except for those inside public fences. It returns undefined for
 * a public line. The lines may still change, as long as each has its final text when its turn comes.
 */
export function noteReader(
  lines: readonly string[],
  rules: NoteRules,
): (index: number) => NoteLine | undefined {
  let open: { readonly end: NoteEnd | undefined } | undefined;
  let fence: OpenFence | undefined;

  function take(index: number, written: string, before = ''): NoteLine {
    const end = open?.end?.index === index ? open.end : undefined;
    fence = end ? undefined : fenceAfter(fence, written);
    if (end) open = undefined;
    const text = before + (end && written.endsWith(end.after) ? end.after : '');
    const note = end ? written.slice(0, Math.max(0, written.length - end.tail)) : written;
    return { note, ...(text.trim() !== '' && { text }) };
  }

  return (index) => {
    const line = lines[index]!;
    if (open && !open.end && !fence && rules.endsNote(line, index)) open = undefined;
    if (open && (open.end || fence)) return take(index, line);
    const masked = maskLiterals(line.replace(/\p{Zs}/gu, ' '));
    for (const syntax of open ? [] : DELIMITED) {
      const start = syntax.start.exec(masked);
      if (!start) continue;
      const rest = line.slice(start.index + start[0].length);
      open = { end: findEnd(syntax, lines, index, rest) };
      return { ...take(index, rest, line.slice(0, start.index)), isFirst: true };
    }
    if (open) return take(index, line);
    const plain = plainSpaces(line);
    const marker = NOTE_LINE.exec(plain) ?? (rules.acceptsLabel ? NOTE_LABEL.exec(plain) : null);
    if (!marker) return undefined;
    open = { end: undefined };
    return { note: plain.slice(marker[0].length), isFirst: true };
  };
}
