/** Cuts a lesson down to some of its stops. The actions of the others still run, so every stop shows its original moment. */
import type { Block, FigureBlock, Inline, Lesson, Prose, Step } from '../../src/course/lesson/lesson.ts';
import { freeId } from '../../src/course/lecture/lecture.ts';
import { setupBlockCount, type StopOutline, stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { stopView } from '../../src/playback/player/stop-view.ts';

/** What replaces a stop's own, where that leans on parts of the lesson that are left out. */
export interface StopChanges {
  readonly headline?: readonly Inline[] | undefined;
  readonly figure?: FigureBlock | undefined;
}

export interface Excerpt {
  /** The stops to show, as `step/stop`. */
  readonly stops: ReadonlyMap<string, StopChanges>;
  /** The id of the one question to ask. The explanations of the others become ordinary text. */
  readonly question: string;
}

const isAction = (block: Block): boolean => block.kind === 'do' || block.kind === 'given';

const paragraphOf = (text: readonly Inline[]): Prose => [{ kind: 'paragraph', text }];

/** A stop in a form that is a stop of its own wherever it is put: a passage, its actions, and then the rest. */
function blocksOf(step: Step, stop: StopOutline, changes: StopChanges, question: string): Block[] {
  const stops = stopOutlinesOf(step, 0);
  const { lead, ...view } = stopView(
    { steps: [step] },
    stops,
    { index: stop.stopNumber },
    { isPrinted: true },
  );
  const { headline = [], figure = view.figure } = changes;
  const focus = changes.figure ? figure?.focus : view.focus;
  const own = step.blocks.slice(Math.max(stop.blocks[0], setupBlockCount(step)), stop.blocks[1]);
  const answered = stop.answers.map((at) => step.blocks[at]).filter((block) => block?.kind === 'predict');
  const isAsked = (block: Block | undefined): boolean => block?.kind === 'predict' && block.id === question;
  const text = [...lead, ...answered.flatMap((one) => (isAsked(one) ? [] : paragraphOf(one.why)))];
  // The stop after a question is cut off by that question, and any text would show before the answer.
  const prose = text.length > 0 || isAsked(step.blocks[stop.blocks[0] - 1]) ? text : paragraphOf(headline);
  const passage: Block = {
    kind: 'prose',
    line: 0,
    prose: prose.map(({ focus: _own, ...one }) =>
      focus && focus !== figure?.focus ? { ...one, focus } : one,
    ),
  };
  return [
    ...(prose.length > 0 ? [passage] : []),
    {
      kind: 'do',
      line: 0,
      id: step.stops![stop.stopNumber]!,
      lines: [],
      ...(answered.some(isAsked) && { reveal: true }),
    },
    ...own.filter(isAction),
    ...step.blocks.slice(stop.after, stop.blocks[1]).filter(({ kind }) => kind === 'prose'),
    ...(figure ? [figure] : []),
    ...own.filter((block) => block.kind === 'note' || isAsked(block)),
  ];
}

/** A step is divided where actions are left out, because those can run unseen only before a step. */
export function excerptSteps(lesson: Lesson, { stops, question }: Excerpt): readonly Step[] {
  const shown: Step[] = [];
  let skipped: Step[] = [];
  for (const whole of lesson.steps) {
    const { skippedSteps = [], time: _time, answers: _answers, ...step } = whole;
    const skip = (blocks: readonly Block[]): void => {
      const actions = blocks.filter((block) => isAction(block) && 'lines' in block && block.lines.length > 0);
      if (actions.length > 0) skipped.push({ id: step.id, title: '', line: 0, show: [], blocks: actions });
    };
    const setup = setupBlockCount(step);
    const before = shown.length;
    skipped.push(...skippedSteps);
    skip(step.blocks.slice(0, setup));
    for (const stop of stopOutlinesOf(step, 0)) {
      const path = `${step.id}/${step.stops![stop.stopNumber]!}`;
      if (!stops.has(path)) {
        skip(step.blocks.slice(Math.max(stop.blocks[0], setup), stop.blocks[1]));
        continue;
      }
      if (shown.length === before || skipped.length > 0) {
        const id = freeId(step.id, new Set(shown.map((one) => one.id)));
        shown.push({ ...step, id, skippedSteps: skipped, blocks: [], headlines: [] });
        skipped = [];
      }
      const headline = stops.get(path)!.headline ?? step.headlines?.[stop.stopNumber] ?? [];
      if (headline.length === 0) throw new Error(`the stop ${path} has no headline`);
      const part = shown.pop()!;
      shown.push({
        ...part,
        // Views tell blocks apart by their lines.
        blocks: [...part.blocks, ...blocksOf(step, stop, { ...stops.get(path), headline }, question)].map(
          (block, line) => ({
            ...block,
            line,
          }),
        ),
        headlines: [...part.headlines!, headline],
      });
    }
  }
  return shown;
}
