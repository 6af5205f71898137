/** Cuts a lesson down to some of its stops. The actions of the others still run, so every stop shows its original moment. */
import {
  type Block,
  type FigureBlock,
  type Inline,
  type Lesson,
  plain,
  plainProse,
  type Prediction,
  type Step,
} from '../../src/course/lesson/lesson.ts';
import type { Picture } from '../../src/course/lesson/picture.ts';
import { freeId } from '../../src/course/lecture/lecture.ts';
import { setupBlockCount, type StopOutline, stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { stopView } from '../../src/playback/player/stop-view.ts';

/** What replaces a stop's own, where that leans on parts of the lesson that are left out. */
export interface StopChanges {
  readonly headline?: readonly Inline[] | undefined;
  readonly figure?: FigureBlock | undefined;
  /** For the speaker. */
  readonly note?: Block | undefined;
  /** Its headline introduces the situation, and so precedes even a move. */
  readonly isSetup?: boolean;
}

export interface Excerpt {
  /** The stops to show, as `step/stop`. */
  readonly stops: ReadonlyMap<string, StopChanges>;
  /** The id of the one question to ask, and what replaces its explanation. */
  readonly question: string;
  readonly why?: readonly Inline[] | undefined;
}

const isAction = (block: Block): boolean => block.kind === 'do' || block.kind === 'given';

const passageOf = (text: readonly Inline[], focus?: Picture): Block => ({
  kind: 'prose',
  line: 0,
  prose: text.length > 0 ? [{ kind: 'paragraph', text, ...(focus && { focus }) }] : [],
});

/** The speaker gets the demonstration's note, or else the lesson's own paragraphs. */
function notesOf(own: readonly Block[], { note, headline = [] }: StopChanges): readonly Block[] {
  if (note) return [note];
  const prose = own
    .flatMap((block) => (block.kind === 'prose' ? block.prose : []))
    .flatMap((passage) =>
      passage.kind === 'paragraph' ? [passage.text] : passage.kind === 'list' ? passage.items : [],
    )
    .map((text) => ({ kind: 'paragraph', text }) as const);
  const isNew = prose.length > 0 && plainProse(prose) !== plain(headline);
  return isNew ? [{ kind: 'note', note: 'speaker', line: 0, prose }] : [];
}

/**
 * A stop in a form that is a stop of its own wherever it is put. Its only text is its headline, because the lesson's
 * passages and study notes lean on the stops that are left out.
 */
function blocksOf(step: Step, stop: StopOutline, changes: StopChanges, excerpt: Excerpt): Block[] {
  const stops = stopOutlinesOf(step, 0);
  const view = stopView({ steps: [step] }, stops, { index: stop.stopNumber });
  const { headline = [], figure = view.figure, isSetup = false } = changes;
  const focus = changes.figure ? figure?.focus : view.focus;
  const own = step.blocks.slice(Math.max(stop.blocks[0], setupBlockCount(step)), stop.blocks[1]);
  if (view.challenge)
    return [
      passageOf(headline),
      { ...view.challenge, id: step.stops![stop.stopNumber]! },
      ...notesOf(own, changes),
    ];
  const isAsked = (block: Block | undefined): block is Prediction =>
    block?.kind === 'predict' && block.id === excerpt.question;
  const isAnswer = stop.answers.some((at) => isAsked(step.blocks[at]));
  const hasMove = own.some(
    (block) => block.kind === 'do' && block.lines.some(({ invitation }) => invitation !== undefined),
  );
  // A headline that tells how an answer or a move ends must follow the actions.
  const isLate = isAnswer || (hasMove && !isSetup);
  const picture = focus === figure?.focus ? undefined : focus;
  const caption = figure?.caption ?? figure?.article;
  return [
    passageOf(isLate ? [] : headline, picture),
    { kind: 'do', line: 0, id: step.stops![stop.stopNumber]!, lines: [], ...(isAnswer && { reveal: true }) },
    ...own.filter(isAction),
    ...(isLate ? [passageOf(headline, picture)] : []),
    ...(figure ? [{ ...figure, ...(caption !== undefined && { caption }) }] : []),
    ...notesOf(own, changes),
    ...own.filter(isAsked).map((block) => ({ ...block, why: excerpt.why ?? block.why })),
  ];
}

/** A step is divided where actions are left out, because those can run unseen only before a step. */
export function excerptSteps(lesson: Lesson, excerpt: Excerpt): readonly Step[] {
  const { stops } = excerpt;
  const shown: Step[] = [];
  let skipped: Step[] = [];
  for (const whole of lesson.steps) {
    const {
      skippedSteps = [],
      time: _time,
      answers: _answers,
      fig: _fig,
      isOptional: _isOptional,
      ...step
    } = whole;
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
        blocks: [...part.blocks, ...blocksOf(step, stop, { ...stops.get(path), headline }, excerpt)].map(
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
