/** The animation of a stop. It begins with a pause for the line that stands by it. */
import { plain, plainProse, type Step } from '../../course/lesson/lesson.ts';
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import type { LessonStop } from '../../course/lesson/stops.ts';
import { countWords } from '../../engine/segments.ts';
import { reachedAt, type Schedule, schedule } from '../../simulator/timeline/schedule.ts';
import type { LessonPlayer } from './lesson-player-types.ts';
import { cueOf, leadOf, leadTells } from './stop-cue.ts';

/** How many new words stand by the picture when it starts to move. */
function wordsAtStart(step: Step, stop: LessonStop): number {
  const cue = cueOf(step, stop);
  return leadTells(step, stop) ? 0 : countWords(cue ? plain(cue) : plainProse(leadOf(step, stop)));
}

/** The animation of a stop, or of its part between two of the reader's moves. */
export function stopSchedule(
  { lesson, script: { own }, playback: { beside } }: LessonPlayer,
  stop: LessonStop,
  made?: Invitation,
  coming?: Invitation,
): Schedule {
  const step = lesson.steps[stop.step]!;
  const also = !step.hidesBeside && stop.beside;
  return schedule(
    { ...own, from: made?.to ?? stop.from, to: coming?.from ?? stop.to },
    made ? 0 : wordsAtStart(step, stop),
    also && beside
      ? { ...beside, from: made?.beside!.to ?? also.from, to: coming?.beside!.from ?? also.to }
      : undefined,
  );
}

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
