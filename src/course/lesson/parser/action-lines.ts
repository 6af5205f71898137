/** Finds `=> action` lines, including those whose arrow was replaced or that a formatter joined to their paragraph. */
import type { ScanContext } from './context.ts';
import type { ScriptLine } from '../lesson.ts';
import { maskLiterals } from './markdown.ts';
import { endsSentence, type ScriptMatcher } from './script-match.ts';
import { ARROW, LEADING_ARROW, plainSpaces } from './typography.ts';

/** Matches the start of an action line, which a word processor may have made a list item. */
export const STARTS_WITH_ARROW = new RegExp(
  String.raw`^[\s\p{Cf}]*(?:(?:[-*+]|\d+[.)])\s+)?${LEADING_ARROW}`,
  'u',
);
const ARROWS = new RegExp(String.raw`(?<![<=])${ARROW}`, 'gu');
const BLOCK_START = /^\s*($|#{2,}|>|```|~~~|\$\$|\{#|\{focus=|<!)/;

/** A line of at least this length may have been broken by a formatter. */
const WRAP_WIDTH = 40;
/** One action is not wrapped over more lines than this. */
const MAX_WRAPS = 4;

/** The actions that start in a line. */
interface ActionLine {
  /** What precedes the first action. */
  readonly prose: string;
  readonly actions: readonly ScriptLine[];
}

/**
 * Splits the line at `index` into prose and actions, and blanks out the part of the following lines that continues the last
 * action. `isContinued`: that has happened to this line.
 */
export function takeActions(
  lines: string[],
  index: number,
  isContinued: boolean,
  { matcher, notice }: ScanContext,
): ActionLine {
  const line = lines[index]!;
  const arrows = arrowsIn(line);
  const isCanonical = /^\s*=>/.test(plainSpaces(line));
  const actions: ScriptLine[] = [];
  let prose = line;
  arrows.forEach(({ from, to }, i) => {
    const end = arrows[i + 1]?.from;
    const own = line.slice(to, end);
    const isCertain = isCanonical && i === 0;
    let wrapped = end === undefined ? continuation(own, lines, index, matcher) : [];
    // Prose may directly follow a complete action that has its own line, so this case is ambiguous.
    if (from === 0 && wrapped.length > 0 && !isContinued && matcher.isAction(own)) {
      if (line.length < WRAP_WIDTH) wrapped = [];
      notice(
        index + 2,
        1,
        wrapped.length > 0
          ? 'this line was read as the rest of the action above'
          : 'this line is shown as text, but could continue the action above',
        'join the two lines, or separate them with a blank line',
      );
    }
    const text = [own, ...wrapped]
      .map((part) => part.trim())
      .join(' ')
      .trim();
    const before = line.slice(0, from).replace(/\{(#|focus=)[^{}]*\}\s*$/, '.');
    const previous = actions.at(-1);
    const isInComment = isCanonical && /\s#/.test(before);
    const isExpected = from === 0 || previous !== undefined || endsSentence(before);
    if (
      isCertain ||
      (!isInComment && (isExpected ? matcher.resemblesAction(text) : matcher.isAction(text)))
    ) {
      if (!previous) prose = line.slice(0, from).trimEnd();
      if (!isExpected)
        notice(
          index + 1,
          from + 1,
          `"${text}" was read as an action`,
          'put it on its own line, or write \\=> to show it as text',
        );
      actions.push({ line: index + 1, column: to + own.length - own.trimStart().length + 1, text });
      wrapped.forEach((part, n) => {
        lines[index + 1 + n] = ' '.repeat(part.length) + lines[index + 1 + n]!.slice(part.length);
      });
    } else if (previous) {
      actions[actions.length - 1] = { ...previous, text: line.slice(previous.column - 1, end).trim() };
      if (isInComment && matcher.isAction(text))
        notice(
          index + 1,
          from + 1,
          `"${text}" is part of a comment and does not run`,
          'to run it, put it on its own line',
        );
    } else if (isExpected ? !/[èð?]/.test(line.slice(from, to)) : line.slice(from, to) === '=>') {
      notice(
        index + 1,
        from + 1,
        'this arrow is shown as text and runs no action',
        'start an action on its own line with =>; for a literal arrow write \\=> or &rarr;',
      );
    }
  });
  return { prose, actions };
}

function arrowsIn(line: string): readonly { readonly from: number; readonly to: number }[] {
  const leading = STARTS_WITH_ARROW.exec(line)?.[0].length ?? 0;
  const others = [...maskLiterals(line).matchAll(ARROWS)]
    .map((found) => ({ from: found.index, to: found.index + found[0].length }))
    .filter(({ from }) => from >= leading);
  return leading > 0 ? [{ from: 0, to: leading }, ...others] : others;
}

/** The starts of the following lines that complete the action `text`; the longest valid action wins. */
function continuation(
  text: string,
  lines: readonly string[],
  index: number,
  matcher: ScriptMatcher,
): readonly string[] {
  const parts: string[] = [];
  for (const next of lines.slice(index + 1, index + 1 + MAX_WRAPS)) {
    const part = next.split(ARROWS, 1)[0]!;
    if (BLOCK_START.test(plainSpaces(part))) break;
    if (STARTS_WITH_ARROW.test(part) && matcher.resemblesAction(part.replace(STARTS_WITH_ARROW, ''))) break;
    parts.push(part);
    if (part !== next) break;
  }
  if (parts.length === 0 || /(^|\s)#/.test(text)) return [];
  while (parts.length > 0 && !matcher.isAction([text, ...parts].join(' '))) parts.pop();
  return parts;
}

/** The text after each arrow in a line. */
export const afterArrows = (line: string): readonly string[] => maskLiterals(line).split(ARROWS).slice(1);

const ENDS_WITH_ARROW = new RegExp(`${LEADING_ARROW}$`, 'u');

const asEntities = (arrow: string): string =>
  arrow
    .replace('&gt;', '>')
    .replaceAll('\\', '')
    .replace(/./gu, (character) => `&#${character.codePointAt(0)!};`);

/** The line with its arrows written so that they are only displayed. */
export const withLiteralArrows = (line: string): string =>
  arrowsIn(line).reduceRight(
    (text, { to }) => text.slice(0, to).replace(ENDS_WITH_ARROW, asEntities) + text.slice(to),
    line,
  );
