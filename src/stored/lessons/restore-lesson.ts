/** The door for lesson files. A file does not say which release it was written for, so each may use anything that a release accepted. */
import type { Lesson } from '../../course/lesson/lesson.ts';
import { declaredNodes, type Parsed } from '../../course/lesson/parser/parse.ts';
import { isPhrase, type Leniency } from '../../course/lesson/parser/script-match.ts';
import { normalizeText } from '../../course/lesson/parser/typography.ts';
import { checkLesson, parserFor, type ReadOptions } from '../../course/lesson/read.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { LATER_VOCABULARY, parseAsReleased } from './earlier-reading.ts';
import { respellingsOf, withCurrentAttributes } from './old-spellings.ts';

const leniency: Leniency = { respellingsOf, mayBeCode: (line) => LATER_VOCABULARY.test(line) };

/** What stands between the actions of a line, and between those and its claim. */
const BETWEEN_ACTIONS = /(\b(?:beside|both):\s*|\bafter\s+|(?<=\bafter\s.*):\s+|,?\s+then\s+)/i;

/** What stands around the simple claims of a compound one. */
const BETWEEN_CLAIMS =
  /(^(?:not\s+|\(\s*)+|\s+(?:and|or)\s+(?:not\s+|\(\s*)*|(?:\s*\))+(?=,?\s|$)|(?<=\bof|\),?)\s+\((?:not\s+|\(\s*)*)/i;

/** The lines of a figure that hold actions or a claim. A label may follow. */
const FIGURE_SCRIPT = /(?<=^(?:(?:beside|both):\s*)?(?:start|run|then|outcome)\s+)\S.*?(?=\s*(?:"[^"]*")?$)/i;

/** Applies `edit` to what `separator` leaves, which has one group. */
const between = (text: string, separator: RegExp, edit: (part: string) => string): string =>
  text
    .split(separator)
    .map((part, i) => (i % 2 === 0 ? edit(part) : part))
    .join('');

/** A line of actions or claims in today's spelling. */
export function respelled(text: string, protocols: readonly Protocol[], nodes: readonly string[]): string {
  function current(kind: 'action' | 'claim', phrase: string): string | undefined {
    // Tasks and sliders leave gaps such as `{node}`, `{cat|dog}` and `{}`.
    const isKnown = (one: string): boolean =>
      isPhrase(kind, one.replace(/\{(node|sender)\}/g, 'N1').replace(/\{[^{}]*\}/g, '1'), protocols, nodes);
    const found = respellingsOf(phrase).find(isKnown);
    return found === undefined || isKnown(phrase) ? undefined : found;
  }
  return between(
    text,
    BETWEEN_ACTIONS,
    (part) =>
      current('action', part) ?? between(part, BETWEEN_CLAIMS, (claim) => current('claim', claim) ?? claim),
  );
}

/** The parser has already derived the script's hash and the ids of the stops, which so remain those of the text as it was written. */
function withCurrentScript(lesson: Lesson, protocols: readonly Protocol[]): Lesson {
  const edit = (text: string): string => respelled(text, protocols, declaredNodes(lesson));
  function visit(value: unknown, isInFigure: boolean): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((one) => visit(one, isInFigure));
    const { kind, column, text } = value as Record<string, unknown>;
    // Only a `ScriptLine` has both.
    if (column !== undefined && typeof text === 'string')
      return { ...value, text: isInFigure ? text.replace(FIGURE_SCRIPT, edit) : edit(text) };
    return Object.fromEntries(
      Object.entries(value).map(([key, one]) => [key, visit(one, kind === 'figure')]),
    );
  }
  return visit(lesson, false) as Lesson;
}

function parseOldSpellings(
  text: string,
  parse: (text: string) => Parsed,
  protocols: readonly Protocol[],
): Parsed {
  let parsed = parse(text);
  if (!parsed.ok) {
    // Elsewhere than in a line with an error, an old name is text that the lesson displays.
    const faulty = new Set(parsed.problems.map(({ line }) => line));
    const lines = normalizeText(text).split('\n');
    const renamed = lines.map((line, i) => (faulty.has(i + 1) ? withCurrentAttributes(line) : line));
    if (renamed.some((line, i) => line !== lines[i])) parsed = parse(renamed.join('\n'));
  }
  if (parsed.ok) return { ...parsed, lesson: withCurrentScript(parsed.lesson, protocols) };
  return parsed.draft ? { ...parsed, draft: withCurrentScript(parsed.draft, protocols) } : parsed;
}

interface RestoreOptions extends Omit<ReadOptions, 'leniency'> {
  /** The file is known to pass its checks, so no syntax needs to be read as text. */
  readonly isReleased?: boolean;
}

/** Loads the protocols that a lesson file names, and parses it into today's language. */
export async function restoreLessonFile(
  text: string,
  { isReleased, ...options }: RestoreOptions = {},
): Promise<Parsed> {
  const { loaded, parse } = await parserFor(text, { ...options, leniency });
  const [protocol, beside] = loaded;
  const protocols = loaded.filter((one) => one !== undefined);
  const read = (markdown: string): Parsed => parseOldSpellings(markdown, parse, protocols);
  return isReleased || !protocol
    ? read(text)
    : parseAsReleased(text, read, (lesson) => checkLesson(lesson, protocol, beside).problems);
}
