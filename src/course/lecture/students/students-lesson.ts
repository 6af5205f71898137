/** Writes a lesson for students. Of what they are not shown, only the actions remain that lead to what they are shown. */
import { isMap, isScalar, parseDocument, visit } from 'yaml';
import { actionFence, isActions } from '../../lesson/files/action-markdown.ts';
import { missingIds } from '../../lesson/ids/add-ids.ts';
import { omittedId } from '../../lesson/ids/id.ts';
import type { Block, Lesson, Step } from '../../lesson/lesson.ts';
import type { ScannedText } from '../../lesson/parser/parse.ts';
import { setupBlockCount, stopOutlinesOf } from '../../lesson/stops.ts';
import { usedDefinitions } from '../write.ts';
import { OMITTED, stopTexts, taskText } from './shown-text.ts';

export interface ReadLesson {
  readonly lesson: Lesson;
  readonly source: ScannedText;
}

/** The stops that are shown, as `STEP/STOP`, and the steps that must keep their ids, as `STEP`. */
export type ShownPlaces = ReadonlySet<string>;

/** What a passage needs of the front matter. */
const SETTINGS = [
  'protocol',
  'level',
  'minutes',
  'cluster',
  'beside',
  'lang',
  'shuffle',
  'hide',
  'weakened',
  'scenery',
];
const DESCRIPTION = ['lead', 'objectives', 'after', 'teaches'];

function frontMatter({ lesson: { id, title }, source }: ReadLesson, keys: readonly string[]): string {
  const document = parseDocument(source.yaml);
  const entries = isMap(document.contents) ? document.contents.items : [];
  const head = document.createNode({ id, title });
  for (const entry of entries)
    if (isScalar(entry.key) && keys.includes(String(entry.key.value).toLowerCase())) head.add(entry as never);
  Object.assign(document, { contents: head, comment: null, commentBefore: null });
  visit(document, { Node: (_, node) => void Object.assign(node, { comment: null, commentBefore: null }) });
  return `---\n${document.toString({ lineWidth: 0 })}---`;
}

const actionsIn = (blocks: readonly Block[]): readonly string[] =>
  blocks
    .filter(isActions)
    .filter(({ lines }) => lines.length > 0)
    .map((block) => actionFence(block, false));

function omittedHeading({ introduces }: Step, id: string, more = ''): string {
  return `## Omitted {#${id}${more}${introduces ? ` introduce="${introduces.join()}"` : ''}}`;
}

/** `isLast` if nothing after this step is shown. */
function shownStep(step: Step, source: ScannedText, shown: ShownPlaces, isLast: boolean): readonly string[] {
  const texts = stopTexts(step, source, false);
  const stops = stopOutlinesOf(step, 0);
  const isShown = (i: number): boolean => shown.has(`${step.id}/${step.stops![i]}`);
  return stops.flatMap(({ blocks: [from] }, i) => {
    if (isShown(i)) return texts[i]!;
    if (i > 0 && !isShown(i - 1)) return [];
    const next = stops.find(({ stopNumber }) => stopNumber > i && isShown(stopNumber));
    const setup = i === 0 ? setupBlockCount(step) : from;
    return [
      ...actionsIn(step.blocks.slice(from, setup)),
      `${OMITTED} {#${omittedId(i)}}`,
      ...(next || !isLast ? actionsIn(step.blocks.slice(setup, next?.blocks[0])) : []),
      '=> stop',
    ];
  });
}

/** The panels of a step may depend on a stop that is omitted. */
const withPanels = (heading: string, { show }: Step): string =>
  show.length === 0 || /[\s{]show\s?[=:]/i.test(heading)
    ? heading
    : heading.replace(/\}$/, ` show=${show.join()}}`);

function passageParts({ lesson, source: read }: ReadLesson, shown: ShownPlaces): readonly string[] {
  // An id that is not written out may depend on what is omitted.
  const lines = [...read.lines];
  for (const { line, replacement } of missingIds(lines.join('\n'), lesson)) lines[line - 1] = replacement;
  const source = { ...read, lines };
  const hasShownStop = ({ id, stops }: Step): boolean => stops!.some((stop) => shown.has(`${id}/${stop}`));
  const steps = lesson.steps.slice(
    0,
    lesson.steps.findLastIndex((one) => hasShownStop(one) || shown.has(one.id)) + 1,
  );
  return steps.flatMap((step, i) => [
    ...skippedParts(step, i),
    hasShownStop(step)
      ? withPanels(lines[step.line - 1]!.trimEnd(), step)
      : omittedHeading(step, shown.has(step.id) ? step.id : omittedId(i)),
    ...shownStep(step, source, shown, !steps.slice(i + 1).some(hasShownStop)),
  ]);
}

const skippedParts = ({ skippedSteps = [] }: Step, index: number): readonly string[] =>
  skippedSteps.flatMap((step, i) => [
    omittedHeading(step, `${omittedId(index)}-${i + 1}`, ' skip=yes'),
    ...step.blocks.filter(isActions).map((block) => actionFence(block, false)),
    OMITTED,
  ]);

function wholeParts({ lesson: { steps, task }, source }: ReadLesson): readonly string[] {
  const beforeTask = steps.findLast(({ isOptional }) => !isOptional);
  return steps.flatMap((step, i) => {
    const heading = missingIds(source.lines.join('\n'), { steps: [step] }).find(
      ({ what }) => what === 'step',
    );
    return [
      ...skippedParts(step, i),
      heading?.replacement ?? source.lines[step.line - 1]!,
      ...stopTexts(step, source, true).flat(),
      ...(task && step === beforeTask ? [taskText(task, source)] : []),
    ];
  });
}

/** Without `shown`, students see the whole lesson, with its task. */
export function writeStudentsLesson(read: ReadLesson, shown?: ShownPlaces): string {
  const { definitions, restore } = read.source;
  const body = (shown ? passageParts(read, shown) : wholeParts(read)).join('\n\n');
  const used = usedDefinitions(body, [...definitions]).map(
    ([label, url]) => `[${label}]: ${/\s/.test(url) ? `<${url}>` : url}`,
  );
  const head = frontMatter(read, shown ? SETTINGS : [...SETTINGS, ...DESCRIPTION]);
  return restore(`${[head, body, ...used].join('\n\n')}\n`);
}
