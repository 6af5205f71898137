/** Writes a demonstration as a lesson of its own, which shows the same stops and can be edited. */
import type { Demo } from '../../course/lesson/course/demo.ts';
import { actionFence, actionLines, isActions } from '../../course/lesson/files/action-markdown.ts';
import { inlineMarkdown } from '../../course/lesson/files/inline-markdown.ts';
import { blocksOfStop } from '../../course/lesson/ids/assign-ids.ts';
import {
  type Block,
  type ChallengeBlock,
  type FigureBlock,
  type Option,
  type Prediction,
  type Step,
  textsIn,
} from '../../course/lesson/lesson.ts';
import { figureBlock } from '../../course/lesson/parser/figure.ts';
import { setupBlockCount, type StopOutline, stopOutlinesOf } from '../../course/lesson/stops.ts';

type Optional = string | false | undefined;

const joined = (parts: readonly Optional[], separator: string): string =>
  parts.filter(Boolean).join(separator);

const fence = (opening: readonly Optional[], lines: readonly Optional[]): string =>
  joined([`\`\`\`${joined(opening, ' ')}`, ...lines, '```'], '\n');

/** A stop begins with a passage, and this one must not tell how the reader's move ends. */
const BEFORE_MOVE = 'Make the move below.';

const NOTE = '<!-- An empty [!headline] puts the paragraph above it on the projector. -->';

/** The keys that set up the simulation and its figure. The others describe the whole lesson. */
const SETTINGS = /^(protocol|level|lang|cluster|beside|scenery):/;

function frontMatter({ id, lesson }: Demo, source: string): string {
  const settings = source
    .split(/^---\s*$/m, 2)[1]!
    .split(/^(?=\w)/m)
    .filter((entry) => SETTINGS.test(entry));
  const { hidden = [] } = lesson.steps[0]!;
  return joined(
    [
      '---',
      `id: my-${id}`,
      `title: ${JSON.stringify(lesson.title)}`,
      ...settings.map((entry) => entry.trimEnd()),
      lesson.weakened && 'weakened:',
      ...(lesson.weakened ?? []).map(({ ids, text }) => `  ${ids.join(' ')}: ${JSON.stringify(text)}`),
      hidden.length > 0 && `hide: [${hidden.join(', ')}]`,
      '---',
    ],
    '\n',
  );
}

const actions = (blocks: readonly Block[], isSeen: boolean): string =>
  blocks
    .filter(isActions)
    .filter((block) => actionLines(block, isSeen).length > 0)
    .map((block) => actionFence(block, isSeen))
    .join('\n\n');

function figure({ lines, caption, focus, form }: FigureBlock): string {
  const implied = figureBlock(0, lines, undefined);
  return fence(
    ['figure', (focus !== implied.focus || form !== implied.form) && `focus=${focus!}`],
    [...lines.map(({ text }) => text), caption && `caption "${caption}"`],
  );
}

const option = ({ id, right, text, claim, because, possible }: Option): readonly Optional[] => [
  joined([right ? '- [x]' : '- [ ]', inlineMarkdown(text), claim && `:= ${claim.text}`, `{#${id!}}`], ' '),
  because && `      because ${inlineMarkdown(because)}`,
  possible && `      possible ${inlineMarkdown(possible.condition)} := ${possible.actions.text}`,
];

const question = (asked: Prediction): string =>
  fence(
    [
      `predict #${asked.id!} pick=${asked.pick}`,
      asked.look && 'look=yes',
      asked.focus && `focus=${asked.focus}`,
    ],
    [
      inlineMarkdown(asked.question),
      ...asked.options.flatMap(option),
      `Why: ${inlineMarkdown(asked.why)}`,
      asked.source && `Source: ${inlineMarkdown(asked.source)}`,
    ],
  );

/** A demonstration cannot change a challenge, so it is copied from the lesson, by the line of its goal. */
function challenge({ claims }: ChallengeBlock, source: string): string {
  const lines = source.split('\n');
  const goal = claims[0]!.line - 1;
  const opening = lines.findLastIndex((text, i) => i < goal && text.startsWith('```'));
  const closing = lines.findIndex((text, i) => i > goal && text.startsWith('```'));
  return lines.slice(opening, closing + 1).join('\n');
}

/** Everything but the words and the actions. */
function otherBlock(block: Block, source: string): Optional {
  if (block.kind === 'figure') return figure(block);
  if (block.kind === 'predict') return question(block);
  if (block.kind === 'challenge') return challenge(block, source);
  if (block.kind === 'note')
    return `> [!${block.note}]\n> ${textsIn(block.prose).map(inlineMarkdown).join('\n>\n> ')}`;
  return (
    block.kind === 'check' &&
    fence(
      ['check'],
      block.claims.map(({ text }) => text),
    )
  );
}

function stopParts(step: Step, stop: StopOutline, source: string): readonly Optional[] {
  const blocks = blocksOfStop(step, stop);
  const passages = blocks.filter((block) => block.kind === 'prose');
  const focus = passages.flatMap(({ prose }) => prose).find((passage) => passage.focus)?.focus;
  const marker = `{${joined([`#${step.stops![stop.stopNumber]!}`, focus && `focus=${focus}`], ' ')}}`;
  const sentence = inlineMarkdown(step.headlines![stop.stopNumber]!);
  const followsMove =
    !passages[0]?.prose.length &&
    blocks.some(
      (block) => block.kind === 'do' && block.lines.some(({ invitation }) => invitation !== undefined),
    );
  const script = stop.challenge === undefined && (actions(blocks, true) || '=> stop');
  const headline = '> [!headline]';
  return [
    ...(followsMove
      ? [`${BEFORE_MOVE} ${marker}`, script, sentence, headline]
      : [`${sentence} ${marker}`, headline, script]),
    ...blocks.map((block) => otherBlock(block, source)),
  ];
}

function stepParts(step: Step, before: Step | undefined, source: string): readonly Optional[] {
  const introduced = before?.hidden?.filter((mark) => !step.hidden?.includes(mark)) ?? [];
  const attributes = [
    `#${step.id} time=${step.time!}s`,
    step.show.length > 0 && `show=${step.show.join()}`,
    step.focus && `focus=${step.focus}`,
    step.viewpoint && `viewpoint=${step.viewpoint}`,
    step.hidesBeside && 'beside=no',
    introduced.length > 0 && `introduce=${introduced.join()}`,
  ];
  const skipped = actions(
    (step.skippedSteps ?? []).flatMap(({ blocks }) => blocks),
    false,
  );
  return [
    skipped && `## Setup {#before-${step.id} skip=yes}\n\n${skipped}`,
    `## ${step.title} {${joined(attributes, ' ')}}`,
    actions(step.blocks.slice(0, setupBlockCount(step)), false),
    ...stopOutlinesOf(step, 0).flatMap((stop) => stopParts(step, stop, source)),
  ];
}

/** `source` is the text of the lesson that the demonstration is taken from. */
export function demoMarkdown(demo: Demo, source: string): string {
  const { steps } = demo.lesson;
  const parts = steps.flatMap((step, i) => stepParts(step, steps[i - 1], source));
  return `${joined([frontMatter(demo, source), NOTE, ...parts], '\n\n')}\n`;
}
