/** The pass before Markdown parsing: extracts actions, removes comments and repairs markers. Line numbers are preserved. */
import { STARTS_WITH_ARROW, takeActions } from './action-lines.ts';
import type { ScanContext } from './context.ts';
import { fenceKind } from './fences.ts';
import { LESSON_NOTES, NOTE_LINE, noteReader } from './foreign-notes.ts';
import type { ScriptLine } from '../lesson.ts';
import { maskLiterals } from './markdown.ts';
import { reportStraySyntax } from './stray-syntax.ts';
import { plainLineStart, plainSpaces } from './typography.ts';

const FENCE = /^(?:[\s>]|[-*+]\s|\d+[.)]\s)*(`{3,}(?!.*`)|~{3,}|\${2,}(?!.*\$))\s*(\S*)/;
const MARKER = '> [!speaker]';
const COMMENT_START = /(?<!\\)<!(?:--|[–—])/;

/** Splits the body of a lesson into Markdown lines and actions. */
export function scan(
  body: readonly string[],
  context: ScanContext,
): { readonly source: readonly string[]; readonly actions: readonly ScriptLine[] } {
  const lines = [...body];
  const actions: ScriptLine[] = [];
  let open: { readonly marker: string; readonly isLiteral: boolean } | undefined;
  let isInTable = false;
  const quoteNote = noteQuoter(lines, context);
  for (let i = 0; i < lines.length; i++) {
    const isContinued = lines[i] !== body[i];
    if (!open?.isLiteral) removeComments(lines, i, context);
    if (!open && quoteNote(i)) continue;
    const plain = plainSpaces(lines[i]!);
    const [, marker, name = ''] = FENCE.exec(plain) ?? [];
    if (open) {
      if (marker?.startsWith(open.marker) && name === '') {
        lines[i] = open.isLiteral ? plain : dedent(plain);
        open = undefined;
      }
    } else if (marker !== undefined) {
      open = { marker, isLiteral: fenceKind(name) === undefined };
      lines[i] = open.isLiteral ? plain : dedent(plain);
    } else {
      const line = (lines[i] = repairHeading(plainLineStart(lines[i]!)));
      isInTable =
        line.includes('|') &&
        !STARTS_WITH_ARROW.test(line) &&
        (isInTable || /^(?=.*-)[\s|:-]+$/.test(lines[i + 1] ?? ''));
      if (/^\s*#+\s/.test(line)) continue;
      if (!isInTable && !/^\s*>/.test(line)) {
        const found = takeActions(lines, i, isContinued, context);
        lines[i] = found.prose;
        actions.push(...found.actions);
      }
      reportStraySyntax(lines[i]!, i + 1, context);
    }
  }
  return { source: lines, actions };
}

/** Returns a function that rewrites a line of another tool's note as part of a `[!speaker]` quote, and says whether it did. */
function noteQuoter(lines: string[], { notice }: ScanContext): (index: number) => boolean {
  const readNote = noteReader(lines, LESSON_NOTES);
  let lastQuoted: number | undefined;
  return (index) => {
    const found = readNote(index);
    if (!found) return false;
    if (found.isFirst && NOTE_LINE.test(lines[index]!))
      notice(
        index + 1,
        1,
        'the text below is a speaker note, up to the next action, block or step',
        'write > [!speaker] to confirm it, or **Note:** to show it to students',
      );
    if (found.isFirst || found.text !== undefined) lastQuoted = undefined;
    // A line cannot be split, so a note beside public text is dropped like a comment.
    lines[index] = found.text ?? '';
    if (found.text !== undefined || found.note.trim() === '') return found.text === undefined;
    // A note may begin with a list or a fence, so its marker takes the line above if that is free.
    if (lastQuoted === undefined && !found.isFirst && lines[index - 1] === '')
      lines[(lastQuoted = index - 1)] = MARKER;
    // Only the blank lines within the note join the quote, so that what follows it stays apart.
    lines.fill('>', (lastQuoted ?? index) + 1, index);
    lines[index] = `${lastQuoted === undefined ? MARKER : '>'} ${found.note}`;
    lastQuoted = index;
    return true;
  };
}

/** Removes indentation that would make Markdown read the line as code. */
const dedent = (line: string): string => line.replace(/^( {4}| *\t)\s*/, '');

/** Accepts `##Title`, an indented or bold heading, and full-width or escaped markers. */
const repairHeading = (line: string): string =>
  line.replace(/^\*\*(##.*)\*\*\s*$/, '$1').replace(/^\s*(?:##|＃＃|\\#\\#)(?!\\?#)\s?(?=.)/, '## ');

/** Removes the comments that start in a line, with the lines that they span. */
function removeComments(lines: string[], index: number, { report }: ScanContext): void {
  for (;;) {
    const line = lines[index]!;
    const start = COMMENT_START.exec(maskLiterals(line));
    if (!start) return;
    const rest = [line.slice(start.index + start[0].length), ...lines.slice(index + 1)].join('\n');
    // Word turns "-->" into an arrow. Accept that only if the comment has no ordinary end.
    const end = /-->|[–—]>/.exec(rest) ?? /[→\uf0e0](?= *$)/m.exec(rest);
    const inside = rest.slice(0, end?.index);
    if (!end || COMMENT_START.test(inside)) {
      report(index + 1, start.index + 1, 'this comment is not closed', 'end it with -->');
      return;
    }
    const last = index + inside.split('\n').length - 1;
    const before = line.slice(0, start.index);
    const after = rest.slice(end.index + end[0].length).split('\n', 1)[0]!;
    // Keep the quote marker, or the text after the comment would leave its speaker note.
    const quote = /^(\s*>)*/.exec(before)![0];
    lines.fill(quote, index, last + 1);
    lines[last] = quote + after.trimStart();
    lines[index] = last > index ? before : before + (/(^|\s)$/.test(before) ? after.trimStart() : after);
  }
}
