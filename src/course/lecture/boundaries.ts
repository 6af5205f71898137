/** The lines that begin an item or say what it is, in Parley's syntax and in that of other slide tools. */
import { plainSpaces } from '../lesson/parser/typography.ts';
import { isItemHeading } from './heading.ts';

const RULE = /^ {0,3}(?:([-*_])(?: *\1){2,}|—+-*)\s*$/;
const SUBHEADING = /^\s*#{3,6}\s+/;
const TARGET = /(?<!\\)\{[^{}]*\b(?:demo|step|lab|practice|page) ?=[^{}]*\}\s*$/;
const ATTRIBUTES =
  /^\s*\{\s*(?:#[\w-]+\s*\}|(?:#\S+\s+)?(?:demo|step|lab|practice|page|time) ?=[^{}]*\})\s*$/;

export const DEFINITION = /^\[([^[\]]+)\]:\s*<?([^\s<>]+)>?\s*$/;

/** Marp, Slidev, reveal.js and remark put a rule between slides. */
export const isRule = (line = ''): boolean => RULE.test(plainSpaces(line));

export const isSubheading = (line: string): boolean => SUBHEADING.test(plainSpaces(line));

/** Whether a line has nothing but the braces of a heading. */
export const isAttributeLine = (line: string): boolean => ATTRIBUTES.test(plainSpaces(line));

/** Whether a subheading names a step, lab moment or problem, in its own line or the next. */
export const isTargetSubheading = (line: string, next = ''): boolean =>
  isSubheading(line) && (TARGET.test(line) || (isAttributeLine(next) && TARGET.test(next)));

/** An underline of exactly three dashes may also be a rule below the last line of a slide. */
export const isShortUnderline = (line = ''): boolean => line.trim() === '---';

/** Whether the line at `index` is a title with an underline. Longer paragraphs and sentences above a rule are not. */
export function isUnderlined(lines: readonly string[], index: number): boolean {
  const [above = '', line = '', below = ''] = [lines[index - 1], lines[index], lines[index + 1]];
  return (
    /^ {0,3}(?:={3,}|-{3,})\s*$/.test(plainSpaces(below)) &&
    (above.trim() === '' || (isRule(above) && !isShortUnderline(below))) &&
    /^ {0,3}(?![-*+]\s|\d+[.)]\s|!\[|[>|#<`~$=:])\S/.test(line) &&
    !isRule(line) &&
    !isAttributeLine(line) &&
    !DEFINITION.test(line) &&
    !(isShortUnderline(below) && /[.,;:!]\s*$/.test(line))
  );
}

/** Whether a note that runs to the end of its slide stops before this line. In doubt, a line stays in the note. */
export function endsSlide(lines: readonly string[], index: number): boolean {
  const line = lines[index]!;
  return (
    isItemHeading(line) ||
    isRule(line) ||
    isTargetSubheading(line, lines[index + 1]) ||
    (isUnderlined(lines, index) && !isShortUnderline(lines[index + 1])) ||
    /^(?:`{3,}|~{3,})\s*lesson /.test(line)
  );
}
