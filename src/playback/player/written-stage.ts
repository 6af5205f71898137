/**
 * A challenge's stage in the fields that links and saved states have for a figure's runs. The run's number names the stage. The first
 * track has the moves, and the second those that Back returns to.
 */
import type { OpenChallenge } from '../../course/lesson/task/challenge.ts';
import type { OpenTask } from '../../course/lesson/task/task.ts';
import {
  isReplayed,
  type PlayerPosition,
  type TaskPosition,
  type TaskStage,
  type Track,
} from './position.ts';
import {
  atAttempt,
  atReplay,
  atSolution,
  atStage,
  attemptOf,
  authorsAttack,
  leadsTo,
  replayOf,
  trackOf,
} from './task-positions.ts';

const STAGE_NAMES: readonly TaskStage['name'][] = ['attempt', 'solution', 'replay', 'outcome', 'retry'];

export const writtenRun = ({ runNumber, stage }: PlayerPosition): number | undefined =>
  stage ? STAGE_NAMES.indexOf(stage.name) : runNumber;

/** Which of the challenge's two runs the stage with that number is played on. -1 if there is no such stage. */
export const runOfStage = (number: number): number =>
  number in STAGE_NAMES ? Number(number >= STAGE_NAMES.indexOf('replay')) : -1;

/** `track` is the one on screen. */
export function tracksOfStage(stage: TaskStage, track: Track): readonly Track[] {
  if (stage.name === 'attempt') return [track];
  if (stage.name === 'retry') return [track, stage.attack];
  const { attempt } = stage;
  return [
    isReplayed(stage) ? stage.attack : track,
    ...(attempt && attempt.index !== attempt.fork ? [attempt] : []),
  ];
}

export interface WrittenStage {
  readonly number: number;
  /** Reads the first or the second track as moves in a task. */
  readonly own: (open: OpenTask) => Track;
  readonly earlier: ((open: OpenTask) => Track) | undefined;
  /** The moment of a replay that has not reached the end of its stage. */
  readonly moment: number | undefined;
}

/** Throws a user-facing error if the tracks do not fit the stage. */
export function readStage(challenge: OpenChallenge, at: PlayerPosition, written: WrittenStage): TaskPosition {
  const { weak, guarded = weak } = challenge;
  const name = STAGE_NAMES[written.number]!;
  const track = written.own(name === 'retry' ? guarded : weak);
  const earlier = written.earlier?.(weak);
  if (name === 'attempt') return atAttempt(challenge, at, track);
  if (name === 'solution') return atSolution(challenge, at, track, earlier);
  // A link to a further attempt may leave out the attack.
  const attack = name === 'retry' ? (earlier ?? authorsAttack(challenge)) : track;
  const start = (name !== 'retry' && earlier) || trackOf(weak);
  const win = { attack, attempt: leadsTo(challenge, start, attack) ? start : undefined };
  const { turningPoint } = replayOf(challenge, attack);
  if (name === 'retry') return atStage(challenge, at, { name, ...win }, attemptOf(guarded, track));
  const end = atReplay(challenge, at, name, win);
  const { moment = -1 } = written;
  const isWithin =
    moment >= (name === 'replay' ? guarded.base : turningPoint) && moment <= end.tracks[0]!.index;
  return isWithin ? { ...end, stage: { name, ...win, moment }, time: 'paused', t: at.t } : end;
}
