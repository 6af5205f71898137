/** What a stop shows. The lesson page, the projector, embeds, phones, articles and handouts all render this. */
import {
  type Block,
  type FigureBlock,
  type Inline,
  isStudyNote,
  type Lesson,
  type NoteBlock,
  plain,
  plainProse,
  type Prediction,
  type Prose,
  type Step,
  type ChallengeBlock,
} from '../../course/lesson/lesson.ts';
import { picturedStop, type StopOutline, challengeAt } from '../../course/lesson/stops.ts';
import { type LessonPlayer, pickKey, type ReadingTurn } from './lesson-player-types.ts';
import { pictureOf, type StopPicture } from './stop-picture.ts';
import { isConcluded, isOffScript, isUnderWay } from './position.ts';
import { type CuedStop, cueOf, isTelling, leadOf, leadTells } from './stop-cue.ts';
import { taskPicture } from '../../course/lesson/task/task.ts';

/** A place in a list of stops. */
export interface StopPlace {
  readonly index: number;
  /** The animation that leads to the stop is playing. */
  readonly isMoving?: boolean;
  /** How much of the stop the reader has had time to read. Without it, the picture counts as paused. */
  readonly turn?: ReadingTurn;
  readonly isWhatIf?: boolean;
  /** The what-if began instead of an invited move, so the stop's outcome is still unknown. */
  readonly isUnfinished?: boolean;
  /** The what-if began before the end of the stop's animation. */
  readonly isInterrupted?: boolean;
  /** The lesson's own run is on screen, even if the figure has others. */
  readonly isOwnRun?: boolean;
  /** A challenge's replay is over. */
  readonly isConcluded?: boolean;
}

/** How a screen differs from the lesson page. */
export interface StopScreen {
  /** A class is still voting or discussing while the answer plays, so hints stay hidden until it is given. */
  readonly isProjected?: boolean;
  /** There is room for one picture only, so all of the stop's text counts in choosing it. */
  readonly hasOnePicture?: boolean;
  /** A table of words is a figure by itself. */
  readonly isPrinted?: boolean;
  /** The reader has asked for reduced motion, so the text need not wait for the picture. */
  readonly isStill?: boolean;
}

/** `open`: it awaits an answer. `pending`: the run that answers it is under way. */
export type QuestionState = 'open' | 'pending' | 'answered';

export interface StopQuestion {
  readonly prediction: Prediction;
  /** Its index in the step. */
  readonly block: number;
  /** Its key in `picks` and `votes`. */
  readonly key: string;
  readonly state: QuestionState;
}

/** A block that the step has revealed. */
export interface RevealedBlock {
  readonly block: Block;
  /** The stop adds it or, for a question, answers it. */
  readonly isCurrent: boolean;
  /** It describes the stop's animation. */
  readonly isLead: boolean;
  /** Set for a question. */
  readonly question: StopQuestion | undefined;
}

/** A passage or a key point. */
export type TextBlock = Extract<Block, { readonly prose: Prose }>;

export const isText = (block: Block): block is TextBlock =>
  block.kind === 'prose' || (block.kind === 'note' && block.note === 'key');

export interface StopView extends StopPicture {
  readonly step: Step;
  readonly isMoving: boolean;
  readonly isWhatIf: boolean;
  /** In a what-if, the view in which the reader acted. Its picture stays. */
  readonly origin: StopView | undefined;
  /** The stop's own text. During the animation, only the part that precedes it, and none that could announce an answer. */
  readonly text: readonly TextBlock[];
  /** The first sentence of `text`. While this is set, the rest is only for a screen reader. */
  readonly cue: readonly Inline[] | undefined;
  /** The stop in one sentence, for the projector. One that gives an answer or the outcome of a what-if waits for the animation. */
  readonly headline: readonly Inline[] | undefined;
  /** The text that describes the animation. */
  readonly lead: Prose;
  /** The step from its start up to this stop. */
  readonly revealed: readonly RevealedBlock[];
  /** The self-study notes that the step has reached. There are none while they could give an answer away. */
  readonly notes: readonly NoteBlock[];
  /** A question appears after the animation that leads to it, and stays until the stop that answers it. */
  readonly question: StopQuestion | undefined;
  readonly challenge: ChallengeBlock | undefined;
  /** What could give an answer away. */
  readonly hidden: {
    /** The caption, and the marks in the figure that judge its state. */
    readonly hints: boolean;
    /** The caption also waits for the picture to rest, and for an answer that is playing. */
    readonly caption: boolean;
    /** The names of violated properties. They are also left out beside an argument that has moved on from the run. */
    readonly violations: boolean;
    readonly firedRules: boolean;
  };
  /** The words of the question or sentence that the stop is about, for finding the property that it names. */
  readonly words: string;
  /** What the author points at. It may show an answer, so it waits for that. */
  readonly figure: FigureBlock | undefined;
  /** A table of words, which stands in the text or beside the picture. */
  readonly table: FigureBlock | undefined;
  readonly caption: string;
}

/** The question that this stop answers or leads toward answering, if any. */
function askedBefore(stops: readonly StopOutline[], index: number): number | undefined {
  const { step, asks, answers } = stops[index]!;
  if (answers.length > 0 || asks !== undefined) return answers[0];
  const asking = stops.slice(0, index).findLast((stop) => stop.asks !== undefined || stop.answers.length > 0);
  return asking?.step === step ? asking.asks : undefined;
}

/** The words of a passage, or of a question and its explanation. */
export const wordsOf = (block: Block): string =>
  block.kind === 'prose'
    ? plainProse(block.prose)
    : block.kind === 'predict'
      ? `${plain(block.question)} ${plain(block.why)}`
      : '';

export function stopView(
  lesson: Pick<Lesson, 'steps' | 'beside'>,
  stops: readonly CuedStop[],
  position: StopPlace,
  screen: StopScreen = {},
): StopView {
  const { steps, beside } = lesson;
  const { index, isMoving = false, isWhatIf = false, isUnfinished = false, isOwnRun = isMoving } = position;
  const { isProjected = false, hasOnePicture = false, isPrinted = false, isStill = false } = screen;
  const stop = stops[index]!;
  const step = steps[stop.step]!;
  const [from, to] = stop.blocks;
  const isUntold = isMoving || isUnfinished;
  const answersIn = (some: readonly StopOutline[]): readonly number[] =>
    some.flatMap((one) => (one.step === stop.step ? one.answers : []));
  const answered = answersIn(stops.slice(0, isUntold ? index : index + 1));
  const questionAt = (block = -1): StopQuestion | undefined => {
    const prediction = step.blocks[block];
    if (prediction?.kind !== 'predict') return undefined;
    const state = answered.includes(block) ? 'answered' : block === stop.asks ? 'open' : 'pending';
    return { prediction, block, key: pickKey(stop, block), state };
  };
  const proseUpTo = (end: number) => step.blocks.slice(from, end).filter((block) => block.kind === 'prose');

  // Outcomes and questions appear only after the animation.
  const isWithheld = isUntold && leadTells(step, stop) && position.turn !== 'read';
  const visible = step.blocks.slice(0, isWithheld ? from : isUntold ? stop.after : to);
  const isWatched = isMoving && position.turn === 'watching' && !isStill;
  const cue = isWatched ? cueOf(step, stop) : undefined;
  const asks = isUntold ? undefined : stop.asks;
  const question = questionAt(asks ?? askedBefore(stops, index));
  const isOpen = question?.state === 'open';
  const isUnanswered = question !== undefined && question.state !== 'answered';
  // What the animation shows on its way to a question would answer that too.
  const isAhead = isMoving && stop.asks !== undefined;
  const hints = isAhead || (isProjected ? isUnanswered : isOpen && !isWhatIf);
  const challenge = challengeAt(step, stop);
  const hasAnswersAhead =
    challenge !== undefined || answersIn(stops.slice(index + 1)).some((block) => block < to);

  // The events that lead up to a question play in the network, and after them only the question counts.
  const isAsking = stop.asks !== undefined;
  const about = questionAt(isAsking ? asks : stop.answers.at(-1))?.prediction;
  // On a phone, a second run or the notes that end a step leave room for only one picture.
  const isCrowded = (beside !== undefined && !step.hidesBeside) || stops[index + 1]?.step !== stop.step;
  const said = isAsking ? [] : proseUpTo(hasOnePicture ? to : isCrowded ? stop.after : from);
  const topics = [
    ...((isAsking ? undefined : about?.answerTopics) ?? about?.topics ?? []),
    ...said.flatMap((block) => block.topics ?? []),
  ];
  const written = picturedStop(step, stops, stop, isPrinted).figure;
  const table = picturedStop(step, stops, stop, true).figure;
  const isEarly =
    written?.form === 'runs'
      ? isOwnRun
      : isMoving && (stop.answers.length > 0 || written?.focus === 'argument');
  const origin = isWhatIf
    ? stopView(
        lesson,
        stops,
        { index, isMoving: isUnfinished || position.isInterrupted === true, isOwnRun },
        screen,
      )
    : undefined;
  const figure = origin ? origin.figure : isEarly ? undefined : written;
  const isAside =
    figure?.form === 'runs' ||
    (table?.focus === 'argument' &&
      !step.blocks.slice(from, to).some((block) => block.kind === 'do' && block.lines.length > 0));
  const headline = step.headlines?.[stop.stopNumber - (isUntold && isTelling(step, stop) ? 1 : 0)];

  return {
    step,
    isMoving,
    isWhatIf,
    origin,
    text: visible.slice(from).filter(isText),
    cue,
    headline: headline?.length ? headline : undefined,
    lead: leadOf(step, stop),
    revealed: visible.map((block, i) => ({
      block,
      isCurrent: i >= from || stop.answers.includes(i),
      isLead: i >= from && i < stop.after,
      question: questionAt(i),
    })),
    notes: isUntold || hasAnswersAhead ? [] : visible.filter(isStudyNote),
    question,
    challenge,
    hidden: {
      hints,
      caption: hints || isWatched || (isMoving && isUnanswered),
      violations: (hints || isAside || challenge !== undefined) && !isWhatIf,
      firedRules: isMoving || isOpen || challenge !== undefined,
    },
    figure,
    table: origin ? origin.table : table?.form === 'words' && !isPrinted && !isMoving ? table : undefined,
    caption: figure?.caption ?? figure?.article ?? (challenge ? undefined : step.fig) ?? step.title,
    words: [
      ...(about ? [wordsOf(about), ...about.options.flatMap(({ claim }) => claim?.text ?? [])] : []),
      ...said.map(wordsOf),
    ].join(' '),
    ...pictureOf({ beside, step, stop, figure, question: question?.prediction, topics }),
    ...(challenge && {
      ...taskPicture(challenge, step),
      ...(position.isConcluded && challenge.rule?.ending && { focus: 'argument', show: ['network'] }),
      mainPanels: [],
    }),
    ...(origin && { focus: origin.focus, mainPanels: origin.mainPanels }),
  };
}

/** Whether what comes next in the lesson would give away the answer to its question. */
export const awaitsAnswer = ({ question }: StopView): boolean =>
  question !== undefined && question.state !== 'answered';

/**
 * The stop that pictures a step for someone at stop `reached`: its first question or challenge that is still to be answered, or else its
 * end. While a question is open, the later steps have none, because they begin with its outcome.
 */
export function previewStop(
  lesson: Pick<Lesson, 'steps' | 'beside'>,
  stops: readonly StopOutline[],
  step: number,
  reached: StopPlace,
): number | undefined {
  if (awaitsAnswer(stopView(lesson, stops, reached)) && step > stops[reached.index]!.step) return undefined;
  const passed = stops.slice(0, reached.isMoving || reached.isUnfinished ? reached.index : reached.index + 1);
  const isAnswered = (block: number): boolean =>
    passed.some((stop) => stop.step === step && stop.answers.includes(block));
  const asking = stops.findIndex(
    (stop, i) =>
      stop.step === step &&
      (stop.asks === undefined ? stop.challenge !== undefined && i >= reached.index : !isAnswered(stop.asks)),
  );
  return asking >= 0 ? asking : stops.findLastIndex((stop) => stop.step === step);
}

export function currentPosition(lessonPlayer: LessonPlayer): StopPlace {
  const position = lessonPlayer.player.position();
  const { to } = lessonPlayer.figureRun() ?? lessonPlayer.currentStop();
  return {
    index: position.stopIndex,
    isMoving: isUnderWay(position),
    turn: lessonPlayer.store.getState().turn,
    isWhatIf: isOffScript(position),
    isUnfinished: lessonPlayer.skippedMove() !== undefined,
    isInterrupted: (position.tracks[0]!.fork ?? to) < to,
    isOwnRun: !lessonPlayer.figureRun(),
    isConcluded: isConcluded(position),
  };
}

/** What a lesson player shows now. */
export const currentStopView = (lessonPlayer: LessonPlayer, screen?: StopScreen): StopView =>
  stopView(lessonPlayer.lesson, lessonPlayer.playback.stops, currentPosition(lessonPlayer), screen);

/** The numbered caption on a page that also shows the step's heading, which it does not repeat. */
export const stopCaption = (number: number, { caption, step }: Pick<StopView, 'caption' | 'step'>): string =>
  caption === step.title ? '' : `Fig. ${number}. ${caption}`;
