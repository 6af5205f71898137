/** Opens a lesson at the position in its URL, and writes the URL of a position. */
import { revisionAt, momentCheck } from './revision.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { messageOf } from '../../engine/words.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import {
  createLessonPlayer,
  type LessonPlayer,
  type SecondRun,
  type StepRange,
} from '../../playback/player/lesson-player.ts';
import { type Route, writeRoute } from '../../playback/links/route.ts';
import { isOffScript, isReplayed, type PlayerPosition, isUnderWay } from '../../playback/player/position.ts';
import { invitationAt, nextWait } from '../../playback/player/script-positions.ts';
import { writtenRun } from '../../playback/player/written-stage.ts';
import { readPosition, runNumbered, writeTracks } from '../../playback/player/written-position.ts';

/** The warning for a link to a missing step. */
export const unknownStepWarning = (step: string): string =>
  `This lesson has no step “${step}”, so it opened at the beginning.`;

const whatIfWarning = (why: string): string => `The what-if in this link cannot be shown: ${why}.`;

/** A position in a lesson. */
export type LessonRoute = Extract<Route, { page: 'lesson' }>;

/** A figure is no part of the script that a link's revision covers, so the number of its run comes with a checksum of how that ends. */
function runName(lessonPlayer: LessonPlayer, number: number): string | undefined {
  const run = runNumbered(lessonPlayer.script, { ...lessonPlayer.store.getState(), runNumber: number });
  return run && `${number}.${momentCheck(run.branch.moments[run.to]!.world)}`;
}

/**
 * Opens a lesson or a range of its steps, with a warning if the position does not exist. One that `isScored` opens at a
 * question instead of giving it away.
 */
export function openLesson(
  whole: Lesson,
  protocol: Protocol,
  beside: SecondRun | undefined,
  route: LessonRoute,
  part?: StepRange,
  isScored = false,
): { readonly lessonPlayer: LessonPlayer; readonly warning: string | undefined } {
  const lessonPlayer = createLessonPlayer(whole, protocol, beside, part);
  const { stops } = lessonPlayer.playback;
  lessonPlayer.store.setState({ isScored });
  let warning = route.notice;
  if (route.step !== undefined) {
    const called = stepCalled(whole, route.step);
    const step = called - (part?.[0] ?? 0);
    const stopIndex = stops.findIndex(
      (candidate) => candidate.step === step && candidate.stopNumber === (route.stopNumber ?? 0),
    );
    if (called < 0) warning = unknownStepWarning(route.step.slice(0, 40));
    const target = Math.max(stopIndex >= 0 ? stopIndex : stops.findIndex((one) => one.step === step), 0);
    lessonPlayer.jump(target);
    if (lessonPlayer.store.getState().stopIndex !== target) return { lessonPlayer, warning };
  }
  let failure: string | undefined;
  try {
    failure = lessonPlayer.player.open(linkedPosition(lessonPlayer, route));
  } catch (error) {
    failure = messageOf(error);
  }
  return { lessonPlayer, warning: failure ? `${warning ?? ''} ${whatIfWarning(failure)}`.trim() : warning };
}

/** The position within the current stop. Throws a user-facing error if the link does not fit the lesson. */
function linkedPosition(lessonPlayer: LessonPlayer, route: LessonRoute): PlayerPosition {
  const { from, userActions, why, beside, also } = route;
  const resting = lessonPlayer.player.position();
  const runNumber = route.run === undefined ? undefined : Number.parseInt(route.run, 10);
  if (runNumber !== undefined && route.run !== runName(lessonPlayer, runNumber))
    throw new Error('the figure in which it began has changed');
  const move = lessonPlayer.currentStop().invitations?.[(route.move ?? 0) - 1];
  const at = route.at ?? move?.from;
  // A moment or a question that names no run is about the lesson's own.
  if ((runNumber ?? from ?? at ?? beside) === undefined && !why && !also) return resting;
  const mode = route.isOptionRun ? 'option-run' : route.move ? 'animating' : 'resting';
  return readPosition(lessonPlayer.script, {
    ...resting,
    runNumber,
    mode,
    t: 0,
    own: { from, userActions, at, why: why === '' ? undefined : why },
    beside,
    replayed: route.move === undefined ? undefined : route.move - 1,
  });
}

/** The URL of the current position. It leaves out what the stop implies. An animation has the address of its end. */
export function addressOf(lessonPlayer: LessonPlayer): string {
  const { lesson, player, playback, script } = lessonPlayer;
  const now = player.position();
  const wait = nextWait(script, now);
  const position = now.mode === 'animating' && now.time === 'playing' ? wait : now;
  const { stopIndex, stage, mode, time, tracks } = position;
  const runNumber = writtenRun(position);
  const pausedAt = isReplayed(stage) && time !== 'playing' ? stage.moment : undefined;
  const isAtWait =
    !isOffScript(position) &&
    runNumber === wait.runNumber &&
    wait.tracks.every(({ index }, side) => index === tracks[side]!.index);
  // Without a moment, a what-if opens after its last action.
  const [own, beside] = writeTracks(script, position).map((one) =>
    isAtWait
      ? { ...one, at: undefined, from: undefined }
      : time === 'playing' && mode !== 'manual'
        ? { ...one, at: undefined }
        : one,
  );
  const { step, stopNumber, to, invitations = [] } = lessonPlayer.currentStop();
  const { world } = playback.branch.moments[runNumber === undefined ? (own!.from ?? to) : to]!;
  const { id, stops } = lesson.steps[step]!;
  const invitation = invitationAt(script, position);
  const namesRun =
    runNumber !== undefined &&
    (!isAtWait || own!.why !== undefined || runNumber !== script.restingRun(stopIndex));
  return writeRoute({
    page: 'lesson',
    lesson: lesson.id,
    step: id,
    stopNumber,
    stop: stops?.[stopNumber],
    run: namesRun ? runName(lessonPlayer, runNumber) : undefined,
    rev: revisionAt(lesson, world),
    ...own,
    beside,
    move: isUnderWay(position)
      ? (invitation ? invitations.indexOf(invitation) : invitations.length) + 1
      : pausedAt === undefined
        ? undefined
        : pausedAt + 1,
    isOptionRun: mode === 'option-run',
  });
}

/** The URL of the lesson's summary. */
export const endOf = ({ id }: Lesson): string => writeRoute({ page: 'end', lesson: id });
