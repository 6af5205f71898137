/** Parses the text of a lesson. Never throws: the result is a lesson or a list of errors. */
import type { RootContent } from 'mdast';
import { messageOf } from '../../../engine/words.ts';
import type { ScanContext } from './context.ts';
import { splitFrontMatter } from './frontmatter-text.ts';
import { type FrontMatter, type ParseOptions, readFrontMatter } from './frontmatter.ts';
import { withHiddenMarks } from './hidden-marks.ts';
import { hasOtherScript, idFrom } from '../ids/id.ts';
import { identify } from '../ids/assign-ids.ts';
import { extractImages } from '../files/image-data.ts';
import { type Lesson, mainSteps, type Step } from '../lesson.ts';
import { imageBudget, tooLarge, tooLong } from '../limits.ts';
import { definitionsIn, parseMarkdown } from './markdown.ts';
import { inOrder, type Problem, problemAt, type Report } from '../problem.ts';
import { plainProse } from '../rich-text.ts';
import { scan } from './scan.ts';
import { scriptMatcher } from './script-match.ts';
import { readSteps } from './steps.ts';
import { normalizeText } from './typography.ts';
import { stopOutlinesOf } from '../stops.ts';
import { shuffled } from './shuffle.ts';
import { withDefaultPictures } from '../default-pictures.ts';
import { countWords } from '../../../engine/segments.ts';

/** The text from which a lesson was read. Its lines have the file's numbers, but no comments and no `=>` actions. */
export interface ScannedText {
  readonly yaml: string;
  readonly lines: readonly string[];
  readonly nodes: readonly RootContent[];
  readonly definitions: ReadonlyMap<string, string>;
  /** Puts the data of the images back into some of the text. */
  readonly restore: (text: string) => string;
}

/** A lesson, or the errors in its text. */
export type Parsed = {
  /** Advice on length and timing. */
  readonly warnings: readonly Problem[];
  /** Text that may have been read differently from what its author intended. */
  readonly notices: readonly Problem[];
} & (
  | { readonly ok: true; readonly lesson: Lesson; readonly source?: ScannedText }
  | {
      readonly ok: false;
      readonly problems: readonly Problem[];
      /** The part that could be parsed, for finding further errors. It must not be played. */
      readonly draft?: Lesson;
    }
);

/** A step with more words than this is hard to read on a projector. */
export const MAX_WORDS = 62;

const collect =
  (list: Problem[]): Report =>
  (...found) =>
    list.push(problemAt(...found));

/** Parses a lesson's Markdown, within the size limits. */
export function parseLesson(markdown: string, known: ParseOptions = {}): Parsed {
  const problems: Problem[] = [];
  const warnings: Problem[] = [];
  const notices: Problem[] = [];
  const [report, warn, notice] = [collect(problems), collect(warnings), collect(notices)];
  let draft: Lesson | undefined;
  let source: ScannedText | undefined;
  try {
    const text = normalizeText(markdown);
    const long = tooLong(text);
    if (long) return { ok: false, problems: [long], warnings, notices };
    [draft, source] = read(text, known, { report, notice }, warn);
    const large = tooLarge(draft);
    if (large.length > 0) return { ok: false, problems: large, warnings: [], notices: [] };
    draft = withDefaultPictures(identify(draft, report));
    if (draft.shuffle) draft = shuffled(draft);
  } catch (error) {
    report(1, 1, `this file cannot be read: ${messageOf(error)}`);
  }
  const remarks = { warnings: inOrder(warnings), notices: inOrder(notices) };
  if (draft && problems.length === 0)
    return { ok: true, lesson: draft, ...remarks, ...(known.keepsSource && source && { source }) };
  return { ok: false, problems: inOrder(problems), ...remarks, ...(draft && { draft }) };
}

const protocolsOf = ({ protocol, beside }: Pick<FrontMatter, 'protocol' | 'beside'>): readonly string[] => [
  protocol,
  ...(beside ? [beside.protocol] : []),
];

export const declaredNodes = ({ cluster, beside }: Pick<Lesson, 'cluster' | 'beside'>): readonly string[] => [
  ...cluster.nodes,
  ...cluster.clients,
  ...(beside?.nodes ?? []),
];

/** The ids of the protocols in the front matter, so that they can be loaded before the lesson is parsed. */
export function protocolsNamedIn(markdown: string, known: ParseOptions): readonly string[] {
  const text = normalizeText(markdown);
  if (tooLong(text)) return [];
  const ignore = collect([]);
  try {
    return protocolsOf(readFrontMatter(splitFrontMatter(text.split('\n'), ignore).yaml, 1, known, ignore));
  } catch {
    // parseLesson reports the error.
    return [];
  }
}

function read(
  markdown: string,
  known: ParseOptions,
  { report, notice }: Omit<ScanContext, 'matcher'>,
  warn: Report,
): readonly [Lesson, ScannedText] {
  const { text, restore } = extractImages(markdown);
  const { yaml, firstLine, body } = splitFrontMatter(text.split('\n'), report);
  const { hide, ...head } = readFrontMatter(yaml, firstLine, known, report);
  const protocols = (known.loaded ?? []).filter(({ id }) => protocolsOf(head).includes(id));
  const matcher = scriptMatcher(protocols, declaredNodes(head), known.leniency);
  const { source, actions } = scan(body, { report, notice, matcher });
  const tree = parseMarkdown(source.join('\n'));
  const definitions = definitionsIn(tree);
  const { title, steps, task } = readSteps(tree.children, actions, {
    report,
    notice,
    matcher,
    source,
    definitions,
    restoreImages: imageBudget(restore),
    lang: head.lang,
  });
  for (const step of steps) warnOfLength(step, warn);
  if (head.minutes > 0) warnOfTime(head.minutes, mainSteps({ steps }), warn);
  const called = head.title || title;
  const id = head.id || idFrom(called) || 'lesson';
  if (!head.id && hasOtherScript(called))
    warn(
      1,
      1,
      `this lesson gets the id "${id}", because an id keeps only the Latin letters of a title`,
      'write an id in the front matter, so that no other lesson shares it',
    );
  const lesson = {
    ...head,
    title: called,
    id,
    minutes: head.minutes || minutesOf(mainSteps({ steps })),
    steps: withHiddenMarks(steps, hide, protocols, report),
    ...(task && { task }),
  };
  return [lesson, { yaml, lines: source, nodes: tree.children, definitions, restore }];
}

/** The total duration in whole minutes. An untimed step counts as one. */
const minutesOf = (steps: readonly Step[]): number =>
  Math.max(1, Math.round(steps.reduce((sum, { time = 60 }) => sum + time, 0) / 60));

/** The projector shows one stop at a time, so a step as a whole may be of any length. */
function warnOfLength(step: Step, warn: Report): void {
  for (const { blocks } of stopOutlinesOf(step, 0)) {
    const prose = step.blocks.slice(...blocks).filter((block) => block.kind === 'prose');
    const words = countWords(plainProse(prose.flatMap((block) => block.prose)));
    if (words > MAX_WORDS)
      warn(
        prose[0]!.line,
        1,
        `this stop has ${words} words`,
        `about ${MAX_WORDS} fit on a projector; move the rest into a > [!detail] note`,
      );
  }
}

function warnOfTime(minutes: number, steps: readonly Step[], warn: Report): void {
  if (steps.some(({ time }) => time === undefined)) return;
  const sum = steps.reduce((seconds, { time = 0 }) => seconds + time, 0) / 60;
  if (Math.abs(sum - minutes) >= 1)
    warn(
      1,
      1,
      `the steps take ${Math.round(sum)} minutes in total, but the front matter says ${minutes}`,
      'adjust minutes: or the time= of the steps',
    );
}
