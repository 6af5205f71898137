/** Keeps jumps and the timeline from showing the answer to a question that the reader has not gone past. */
import type { LessonStop } from '../../course/lesson/stops.ts';
import { type LessonPlayer, pickKey } from './lesson-player-types.ts';
import { isUnderWay } from './position.ts';

/** A presenter and a handout go wherever they are sent. */
function isGuarded({ store }: LessonPlayer): boolean {
  const { audience, isScored } = store.getState();
  return isScored || audience === 'reader';
}

const holdsBack = ({ passedQuestions }: LessonPlayer, stop: LessonStop): boolean =>
  stop.asks !== undefined && !passedQuestions.has(pickKey(stop, stop.asks));

/** The question that is on screen and awaits an answer, by its key in `picks`. */
export function shownQuestion(lessonPlayer: LessonPlayer): string | undefined {
  const open = isUnderWay(lessonPlayer.store.getState()) ? undefined : lessonPlayer.openQuestion();
  return open && pickKey(lessonPlayer.currentStop(), open.block);
}

/** The keys of the questions that the stop's own step asks before it. */
export const questionsBefore = (stops: readonly LessonStop[], index: number): readonly string[] =>
  stops
    .slice(0, index)
    .flatMap((stop) =>
      stop.step === stops[index]!.step && stop.asks !== undefined ? pickKey(stop, stop.asks) : [],
    );

/**
 * Where a jump to stop `target` ends. A stop shows only its own step, so the questions of other steps may be skipped. Without a
 * score, a jump may also leave the question that is on screen.
 */
export function endOfJump(lessonPlayer: LessonPlayer, target: number): number {
  const { stops } = lessonPlayer.playback;
  const { stopIndex, isScored } = lessonPlayer.store.getState();
  const leaving = !isScored && shownQuestion(lessonPlayer) ? stopIndex : -1;
  const asking = stops.findIndex(
    (stop, i) =>
      i < target && i !== leaving && stop.step === stops[target]?.step && holdsBack(lessonPlayer, stop),
  );
  return asking >= 0 && isGuarded(lessonPlayer) ? asking : target;
}

/** Whether only Next leads on from the question on screen. */
export function awaitsNext(lessonPlayer: LessonPlayer): boolean {
  const { stopIndex } = lessonPlayer.store.getState();
  return shownQuestion(lessonPlayer) !== undefined && endOfJump(lessonPlayer, stopIndex + 1) === stopIndex;
}

/**
 * The last moment of the lesson's own run that the timeline may show. What follows it answers the next question or, if the player
 * has only some of a lesson's steps, may answer one in the others.
 */
export function lastVisibleMoment(lessonPlayer: LessonPlayer): number {
  const { stopIndex, runNumber } = lessonPlayer.store.getState();
  if (!isGuarded(lessonPlayer) || runNumber !== undefined) return Infinity;
  const ahead = lessonPlayer.playback.stops.slice(stopIndex);
  return (ahead.find((stop) => holdsBack(lessonPlayer, stop)) ?? ahead.at(-1)!).to;
}
