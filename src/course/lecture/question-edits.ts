/** Converts between an item's text and what the builder edits: the text without its questions, and their fields. */
import { plain } from '../lesson/lesson.ts';
import { maskLiterals } from '../lesson/parser/markdown.ts';
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import { scriptMatcher } from '../lesson/parser/script-match.ts';
import type { Inline } from '../lesson/rich-text.ts';
import { canAsk, freeId, type LectureItem } from './lecture.ts';
import { divideLines } from './private-notes.ts';
import { type QuestionBlock, questionBlocksIn } from './question-blocks.ts';
import { type QuestionContext, readQuestions } from './slide-questions.ts';

/** All text is Markdown. The ids stay the same through every edit, because saved answers refer to them. */
export interface QuestionFields {
  readonly id: string;
  readonly question: string;
  readonly options: readonly OptionFields[];
  /** Students may select several options, even if fewer than two are correct. */
  readonly many: boolean;
  readonly why: string;
  readonly source?: string;
}

export interface OptionFields {
  readonly id: string;
  readonly text: string;
  readonly right: boolean;
  readonly because?: string;
}

export interface DividedText {
  readonly prose: string;
  /** Each question as written. */
  readonly blocks: readonly string[];
}

/** A question inside a private note stays part of that note. */
const publicBlocksIn = (text: string): readonly QuestionBlock[] =>
  questionBlocksIn(
    divideLines(text.split('\n'))
      .divided.map((line) => line.text ?? '')
      .join('\n'),
  );

export function divideText({ kind, text }: Pick<LectureItem, 'kind' | 'text'>): DividedText {
  const lines = text.split('\n');
  const found = canAsk(kind) ? publicBlocksIn(text) : [];
  const blocks = found.toReversed().map(({ start, lines: { length } }) => {
    const block = lines.splice(start, length).join('\n');
    if (lines[start - 1]?.trim() === '') lines.splice(start - 1, 1);
    return block;
  });
  return { prose: lines.join('\n'), blocks: blocks.reverse() };
}

function withFenceClosed(text: string): string {
  const fence = text.split('\n').reduce<OpenFence | undefined>(fenceAfter, undefined);
  return fence ? `${text}\n${fence.marker}` : text;
}

/** The questions go last, unless a note that runs to the end of the text would swallow them. */
export function joinText({ prose, blocks }: DividedText): string {
  if (blocks.length === 0) return prose;
  const joined = (before: string, after = ''): string =>
    [...[before, ...blocks].map(withFenceClosed), after].filter(Boolean).join('\n\n');
  if (publicBlocksIn(joined(prose)).length >= blocks.length) return joined(prose);
  const lines = prose.split('\n');
  const note = divideLines(lines).divided.findLastIndex(({ startsNote }) => startsNote);
  return joined(lines.slice(0, note).join('\n').trimEnd(), lines.slice(note).join('\n'));
}

const ignore = (): void => undefined;

const unescaped = (text: readonly Inline[]): string =>
  plain(text)
    .replace(/(?<=^| )&#(\d{2,5});/g, (_, code: string) => String.fromCodePoint(Number(code)))
    .replace(/:\\=/g, ':=')
    .replace(/\\<!/g, '<!');

/** A file may repeat an id, which is an error that saving the form corrects. */
const distinctIds = (parts: readonly { readonly id?: string }[]): readonly string[] =>
  parts.reduce<readonly string[]>((ids, { id }) => [...ids, freeId(id!, new Set(ids))], []);

/** The fields of each block. One with errors yields what could be read, so that the form can repair it. */
export function fieldsOf(blocks: readonly string[]): readonly QuestionFields[] {
  const context: QuestionContext = {
    report: ignore,
    notice: ignore,
    matcher: scriptMatcher([], []),
    definitions: new Map(),
    restoreImages: (text) => text,
    lang: 'en',
  };
  const found = blocks.map((block) => publicBlocksIn(block)[0] ?? { start: 0, lines: ['```predict'] });
  // Where the file has no ids, they are derived from the text without its markup.
  const shown = readQuestions(found, context);
  return readQuestions(found, { ...context, keepsMarkup: true }).map(
    ({ question, options, pick, why, source }, i) => ({
      id: distinctIds(shown)[i]!,
      question: unescaped(question),
      options: options.map(({ text, right, because }, j) => ({
        id: distinctIds(shown[i]!.options)[j]!,
        text: unescaped(text),
        right,
        ...(because && { because: unescaped(because) }),
      })),
      many: pick === 'many',
      why: unescaped(why),
      ...(source && { source: unescaped(source) }),
    }),
  );
}

/** One line that starts neither a claim nor a comment. */
function escaped(text: string): string {
  const line = text.replace(/\s+/g, ' ').replaceAll('≔', ':=').trim();
  const masked = maskLiterals(line);
  return line.replace(/:=|(?<!\\)<!/g, (found, at: number) =>
    masked[at] !== line[at] ? found : found === ':=' ? ':\\=' : '\\<!',
  );
}

/** The start of a line that would be read as an option, a keyword, a heading or a fence. */
const SYNTAX = /^(?:[-*•\uf0b7]\s|[-+–—]\s*\[.?\]|(?:why|source)\s?[:：]|=>|⇒|## |[\W\d]*(?:```|~~~))/i;

/** Lines within the length that a block allows. */
const wrapped = (text: string): readonly string[] =>
  (escaped(text).match(/\S.{0,299}(?= |$)|\S{1,300}/gu) ?? []).map((line) =>
    SYNTAX.test(line) ? `&#${line.charCodeAt(0)};${line.slice(1)}` : line,
  );

export function writeQuestion({ id, question, options, many, why, source }: QuestionFields): string {
  const takesMany = many || options.filter(({ right }) => right).length > 1;
  return [
    `\`\`\`predict #${id}${takesMany ? ' pick=many' : ''}`,
    ...wrapped(question),
    ...options.flatMap((option) => [
      `- [${option.right ? 'x' : ' '}] ${escaped(option.text)} {#${option.id}}`,
      ...(option.because ? [`  because ${escaped(option.because)}`] : []),
    ]),
    ...wrapped(why).map((line, i) => (i === 0 ? `Why: ${line}` : line)),
    ...(source ? [`Source: ${escaped(source)}`] : []),
    '```',
  ].join('\n');
}
