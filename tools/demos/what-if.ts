/** The step that ends a demonstration. One stop asks “What if …?”, the next plays the answer, and a third may repair the damage. */
import * as v from 'valibot';
import { plainProse, type Step } from '../../src/course/lesson/lesson.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';

const lines = v.array(v.string());

const played = {
  do: lines,
  outcome: v.string(),
  /** The figure at the outcome. */
  after: lines,
  /** Claims that make the outcome true. */
  check: v.pipe(lines, v.nonEmpty()),
};

export const whatIfSchema = v.strictObject({
  /** Actions that run unseen, before the question. */
  start: v.optional(lines, []),
  ask: v.string(),
  /** The figure at the question. */
  before: v.optional(lines, ['nothing']),
  ...played,
  /** What ends a stall. The projector announces it by its label. */
  repair: v.optional(v.strictObject({ label: v.string(), ...played })),
  /** The step's attributes, as in a heading. */
  attributes: v.optional(v.string(), 'show=network'),
});
type WhatIf = v.InferOutput<typeof whatIfSchema>;

/** Parses one step that is written in the lesson language. */
export function parseStep(markdown: string): Step {
  const parsed = parseLesson(markdown);
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return parsed.lesson.steps[0]!;
}

export const fence = (kind: string, content: readonly string[]): string =>
  content.length === 0 ? '' : [`\`\`\`${kind}`, ...content, '```'].join('\n');

const DIVIDER = 'Next stop';

/** The first passage only divides the stops, because the outcome must not be told before it has played. */
const playedStop = (id: string, stop: Pick<WhatIf, keyof typeof played>): readonly string[] => [
  DIVIDER,
  fence(`do #${id}`, ['montage', ...stop.do]),
  stop.outcome,
  `> [!headline] ${stop.outcome}`,
  fence('figure', stop.after),
  fence('check', stop.check),
];

export function whatIfStep(whatIf: WhatIf): Step {
  const step = parseStep(
    [
      `## What if? {#what-if ${whatIf.attributes}}`,
      fence('do', whatIf.start),
      whatIf.ask,
      fence('do #ask', ['stop']),
      `> [!headline] ${whatIf.ask}`,
      fence('figure', whatIf.before),
      `> [!speaker] The answer: ${whatIf.outcome}`,
      ...playedStop('outcome', whatIf),
      ...(whatIf.repair ? playedStop('repair', whatIf.repair) : []),
    ].join('\n\n'),
  );
  return {
    ...step,
    blocks: step.blocks.map((block) =>
      block.kind === 'prose' && plainProse(block.prose) === DIVIDER ? { ...block, prose: [] } : block,
    ),
    whatIf: { repair: whatIf.repair?.label },
  };
}
