/** The animation of a stop. It begins with a pause for the line that stands by it. */
import { plain, plainProse } from '../../course/lesson/lesson.ts';
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import type { LessonStop } from '../../course/lesson/stops.ts';
import { countWords } from '../../engine/segments.ts';
import { reachedAt, type Schedule, schedule } from '../../simulator/timeline/schedule.ts';
import type { LessonPlayer } from './lesson-player-types.ts';
import { cueOf, leadOf, leadTells } from './stop-cue.ts';

/** An animation of fewer ms than this, including its shortest pause, is one change in which no message travels. */
const BRIEF = 1500;

function scheduleAfter(
  words: number,
  { lesson, script: { own }, playback: { beside } }: LessonPlayer,
  stop: LessonStop,
  made?: Invitation,
  coming?: Invitation,
): Schedule {
  const also = !lesson.steps[stop.step]!.hidesBeside && stop.beside;
  return schedule(
    { ...own, from: made?.to ?? stop.from, to: coming?.from ?? stop.to },
    words,
    also && beside
      ? { ...beside, from: made?.beside!.to ?? also.from, to: coming?.beside!.from ?? also.to }
      : undefined,
  );
}

/** Whether the picture rests again before a cue could be read. The stop then has none, and its text comes sooner. */
export function isBrief(lessonPlayer: LessonPlayer, stop: LessonStop): boolean {
  const { script } = lessonPlayer;
  const move = stop.invitations?.[0];
  const hasRuns = !move && script.comparison(script.stops.indexOf(stop)) !== undefined;
  return !hasRuns && scheduleAfter(0, lessonPlayer, stop, undefined, move).ms < BRIEF;
}

/** How many new words stand by the picture when it starts to move. */
function wordsAtStart(lessonPlayer: LessonPlayer, stop: LessonStop): number {
  const step = lessonPlayer.lesson.steps[stop.step]!;
  const cue = cueOf(step, stop);
  if (cue) return isBrief(lessonPlayer, stop) ? 0 : countWords(plain(cue));
  return leadTells(step, stop) ? 0 : countWords(plainProse(leadOf(step, stop)));
}

/** The animation of a stop, or of its part between two of the reader's moves. */
export const stopSchedule = (
  lessonPlayer: LessonPlayer,
  stop: LessonStop,
  made?: Invitation,
  coming?: Invitation,
): Schedule => scheduleAfter(made ? 0 : wordsAtStart(lessonPlayer, stop), lessonPlayer, stop, made, coming);

/** Plays from the moment on screen to the reader's next move, or else to the end of the run. */
export function animateStop(lessonPlayer: LessonPlayer): void {
  const { player } = lessonPlayer;
  const [stop, figureRun, { index }] = [
    lessonPlayer.currentStop(),
    lessonPlayer.figureRun(),
    player.moment(),
  ];
  const [made, coming] = [stop.invitations?.findLast(({ to }) => to <= index), player.invitation()];
  const animation = figureRun ? schedule(figureRun, 0) : stopSchedule(lessonPlayer, stop, made, coming);
  player.playOut(
    animation,
    (isOver) => isOver && player.dispatch({ kind: 'arrive' }),
    index === coming?.from ? animation.ms : reachedAt(animation, player.head.t),
  );
}
