/**
 * Divides a step into stops. Each has a passage, the actions written below it, and any text that follows
 * them.
 */
import {
  type Block,
  type FigureBlock,
  isReasoned,
  type Prediction,
  type Step,
  type ChallengeBlock,
  type Lesson,
} from './lesson.ts';
import { isOmittedStop } from './ids/id.ts';
import type { Invitation } from './playback/invitation.ts';

/** The part of a step that one press of Next reveals. */
export interface StopOutline {
  /** Index of the step in the lesson. */
  readonly step: number;
  /** Index of the stop in the step. */
  readonly stopNumber: number;
  /** The blocks that it adds: half-open range of indexes in the step. */
  readonly blocks: readonly [from: number, to: number];
  /** Blocks from this index on appear after the animation. */
  readonly after: number;
  /** Index of the prediction it ends with, if it does. */
  readonly asks?: number;
  /** Index of its challenge, if it has one. */
  readonly challenge?: number;
  /** Indexes of the questions whose answers appear after the animation. */
  readonly answers: readonly number[];
  /** Replaces the step's panels, where several steps have been joined into one. */
  readonly show?: Step['show'];
}

/** A stop with the moments that it animates, from `from` to `to`. */
export interface LessonStop extends StopOutline {
  readonly from: number;
  readonly to: number;
  /** The same range in the second run, if any. Both runs reach the same time at `to`. */
  readonly beside?: { readonly from: number; readonly to: number };
  /** The moves that it hands to the reader, in order. */
  readonly invitations?: readonly Invitation[];
}

export const challengeAt = ({ blocks }: Step, { challenge = -1 }: StopOutline): ChallengeBlock | undefined =>
  blocks[challenge] as ChallengeBlock | undefined;

/** The index of the stop that leads to the task. */
export const lastMainStop = ({ steps }: Pick<Lesson, 'steps'>, stops: readonly StopOutline[]): number =>
  stops.findLastIndex(({ step }) => !steps[step]!.isOptional);

/** The last stop of the main steps or of the optional ones, whichever the stop at `index` belongs to. */
export function endingFrom(
  lesson: Pick<Lesson, 'steps'>,
  stops: readonly StopOutline[],
  index: number,
): number {
  const last = lastMainStop(lesson, stops);
  return index <= last ? last : stops.length - 1;
}

export const isEnding = (
  lesson: Pick<Lesson, 'steps'>,
  stops: readonly StopOutline[],
  index: number,
): boolean => index === endingFrom(lesson, stops, index);

/** Whether a block contains actions. */
const acts = (block: Block | undefined): boolean => block?.kind === 'do' || block?.kind === 'given';

/** The number of leading blocks that run before the step opens: the actions before its first text. */
export function setupBlockCount({ blocks }: Step): number {
  const first = blocks.findIndex(
    ({ kind }) => kind === 'prose' || kind === 'predict' || kind === 'challenge',
  );
  return first < 0 ? 0 : blocks.slice(0, first).findLastIndex(acts) + 1;
}

/** What stands for omitted stops in a students' copy ends at `=> stop`, so that any stop can follow it. */
function endsOmittedStop(blocks: readonly Block[]): boolean {
  const last = blocks.at(-1);
  return (
    last?.kind === 'do' &&
    last.lines.length === 0 &&
    blocks.some((block) => block.kind === 'prose' && isOmittedStop(block.prose[0]?.id))
  );
}

/**
 * A passage followed by actions starts a new stop, and a question ends one. Other passages join the previous
 * stop.
 */
export function stopOutlinesOf(step: Step, index: number): readonly StopOutline[] {
  const { blocks } = step;
  /** Whether a passage is followed by actions or a challenge. */
  const hasActions = (at: number): boolean => {
    const next =
      blocks[at]?.kind === 'prose' ? blocks.slice(at + 1).find(({ kind }) => kind !== 'note') : undefined;
    return acts(next) || next?.kind === 'challenge';
  };
  const cuts = [0];
  let [isFull, isChallenge] = [false, false];
  for (let i = setupBlockCount(step); i < blocks.length; i++) {
    const { kind } = blocks[i]!;
    const bordersChallenge = kind === 'challenge' || (isChallenge && kind !== 'note');
    const isForced = blocks[i - 1]?.kind === 'predict' || endsOmittedStop(blocks.slice(cuts.at(-1), i));
    if (isFull && (hasActions(i) || isForced || bordersChallenge)) {
      cuts.push(i);
      [isFull, isChallenge] = [false, false];
    }
    isChallenge ||= kind === 'challenge';
    isFull ||= acts(blocks[i]) || kind === 'predict' || isChallenge;
  }
  if (blocks.at(-1)?.kind === 'predict') cuts.push(blocks.length);
  const stops = cuts.map((from, stopNumber): StopOutline => {
    const to = cuts[stopNumber + 1] ?? blocks.length;
    const asks = blocks[to - 1]?.kind === 'predict' && to > from ? to - 1 : undefined;
    const last = blocks.slice(from, to).findLastIndex(acts);
    const after = last < 0 ? (asks ?? to) : from + last + 1;
    const challenge = blocks.slice(from, to).findIndex(({ kind }) => kind === 'challenge');
    return {
      step: index,
      stopNumber,
      blocks: [from, to],
      after,
      ...(asks !== undefined && { asks }),
      ...(challenge >= 0 && { challenge: from + challenge }),
      answers: [],
    };
  });
  // A question is answered at `reveal`, or at once if it is reasoned. Otherwise it is answered by the last
  // stop before the next question or the end of the step, provided that something has happened since.
  let open: readonly number[] = [];
  let isKnown = false;
  return stops.map((stop, i) => {
    const {
      asks,
      blocks: [from, to],
    } = stop;
    const isLast = i === stops.length - 1;
    isKnown ||= isLast || blocks.slice(from, to).some(acts);
    const isRevealed = blocks.slice(from, to).some((block) => block.kind === 'do' && block.reveal);
    const answers =
      isRevealed || (isKnown && (isLast || asks !== undefined))
        ? open
        : open.filter((at) => isReasoned(blocks[at] as Prediction));
    if (answers.length > 0) {
      open = open.filter((at) => !answers.includes(at));
      isKnown = false;
    }
    if (asks !== undefined) open = [...open, asks];
    return { ...stop, answers };
  });
}

/**
 * The stop whose picture `stop` shows, with its figure. One with neither actions nor a figure keeps the picture before it.
 * A table of words counts as a figure only `withTables`.
 */
export function picturedStop<Stop extends StopOutline>(
  step: Step,
  stops: readonly Stop[],
  stop: Stop,
  withTables = false,
): { readonly stop: Stop; readonly figure: FigureBlock | undefined } {
  const blocks = step.blocks.slice(...stop.blocks);
  const figure = blocks
    .filter((block) => block.kind === 'figure')
    .find(({ form }) => withTables || form !== 'words');
  const isOwn =
    figure !== undefined ||
    stop.challenge !== undefined ||
    blocks.some((block) => acts(block) && 'lines' in block && block.lines.length > 0);
  const previous =
    !isOwn && stops.find((one) => one.step === stop.step && one.stopNumber === stop.stopNumber - 1);
  return previous && previous.challenge === undefined
    ? picturedStop(step, stops, previous, withTables)
    : { stop, figure };
}
