/** A lesson's position as links and saved states write it. Whatever they leave out is taken from the script. */
import type { OpenTask } from '../../course/lesson/task/task.ts';
import { ifPossible } from '../../engine/impossible.ts';
import { atOnce, growing, MOST_AT_ONCE, replay } from '../../simulator/drivers/replay.ts';
import { act, advance, forkRun, latest, type Run } from '../../simulator/drivers/run.ts';
import { indexAt } from '../../simulator/timeline/timeline.ts';
import { readUserActions, userActionsOf, writeUserActions } from '../../simulator/timeline/user-actions.ts';
import type { LessonScript, ScriptPlace } from './lesson-script.ts';
import { mirrored } from './mirror.ts';
import { isOffScript, type PlayerPosition, stopped, type Track, type WrittenTrack } from './position.ts';
import { modeOfStopped, restingAt, restingIn } from './script-positions.ts';
import { readStage, runOfStage, tracksOfStage } from './written-stage.ts';
import type { ComparedRun } from '../../simulator/timeline/subject.ts';

interface WrittenPosition extends Omit<PlayerPosition, 'tracks' | 'mode' | 'stage'> {
  /** The tracks tell the other modes apart. */
  readonly mode: 'resting' | 'animating' | 'option-run';
  readonly own: WrittenTrack;
  readonly beside: WrittenTrack | undefined;
  /** How far a challenge's replay has come. */
  readonly replayed?: number | undefined;
}

/** The figure's run that a written number stands for. */
export const runNumbered = (
  script: LessonScript,
  { stopIndex, runNumber = 0 }: ScriptPlace,
): ComparedRun | undefined =>
  script.figureRun({ stopIndex, runNumber: script.challenge(stopIndex) ? runOfStage(runNumber) : runNumber });

export const writeTrack = (script: Run, { fork, actions, index, why }: Track): WrittenTrack => ({
  from: fork,
  userActions: writeUserActions(latest(script).world.setup.cluster, actions),
  at: index,
  why,
});

/** `usual` is the moment of a track that names none. Throws a user-facing error if the track cannot be read. */
export function readTrack(script: Run, { from, userActions = '', at, why }: WrittenTrack, usual = 0): Track {
  const { index: end, world } = latest(script);
  if (from === undefined) return { actions: [], index: Math.min(at ?? usual, end), why };
  const actions = readUserActions(world.setup.cluster, userActions);
  if (actions.some(({ after }, i) => after < (i === 0 ? from : actions[i - 1]!.after + 1)))
    throw new Error(`its actions must come in order, from event ${from} on`);
  if (from > end) throw new Error(`it branches at event ${from}, but the lesson has only ${end + 1}`);
  return { fork: from, actions, index: at ?? (actions.at(-1)?.after ?? from - 1) + 1, why };
}

/** The tracks of the runs on screen. */
export function writeTracks(
  script: LessonScript,
  at: PlayerPosition,
): readonly [WrittenTrack, WrittenTrack?] {
  const runs = script.runs(at);
  const [own, beside] = at.stage
    ? tracksOfStage(at.stage, at.tracks[0]!).map((track) => writeTrack(runs[0]!, track))
    : runs.slice(0, script.isPaired(at) ? 2 : 1).map((run, side) => writeTrack(run, at.tracks[side]!));
  return beside ? [own!, beside] : [own!];
}

/** A link may give only the first run's actions. This repeats them in the second, from its moment `fork`. */
function mirroredTrack([script, besideScript]: readonly Run[], own: Track, fork: number, t: number): Track {
  const [left, right] = [forkRun(script!, own.fork!, 1), forkRun(besideScript!, fork, 1)];
  const runUntil = (until: number): void =>
    void advance(right, until, fork + MOST_AT_ONCE - latest(right).index);
  replay(left, own.actions);
  atOnce(growing(left, Math.min(own.index, latest(left).index + MOST_AT_ONCE)));
  const { moments } = left.branch;
  for (const { after, at, action } of userActionsOf(left.branch, own.fork)) {
    // The first click applied to the moment on screen, before any message that was due.
    if (after > own.fork!) runUntil(at);
    const copy = mirrored(action, moments[after]!.world, latest(right).world);
    if (copy) ifPossible(() => act(right, copy, 'user', at));
  }
  const now = Math.max(t, (moments[own.index] ?? latest(left)).world.now);
  runUntil(now);
  return { fork, actions: userActionsOf(right.branch, fork), index: indexAt(right.branch, now) };
}

function besideTrack(script: LessonScript, written: WrittenPosition, own: Track): Track {
  const { stopIndex, beside = {}, mode, t } = written;
  const runs = script.runs(written);
  const stop = script.stops[stopIndex]!;
  if (own.fork !== undefined && beside.from !== undefined) return readTrack(runs[1]!, beside);
  const index = own.fork ?? own.index;
  const move = own.fork === undefined && mode === 'resting' ? undefined : script.moveAfter(written, index);
  const last = move?.beside!.from ?? stop.beside!.to;
  const now = Math.max(
    own.fork === undefined ? t : (own.actions[0]?.at ?? 0),
    runs[0]!.branch.moments[index]!.world.now,
  );
  const usual = index === (move?.from ?? stop.to) ? last : Math.min(indexAt(runs[1]!.branch, now), last);
  return own.fork === undefined
    ? readTrack(runs[1]!, { ...beside, from: undefined }, usual)
    : { ...mirroredTrack(runs, own, usual, t), why: beside.why };
}

/** Throws a user-facing error if it cannot be read. */
export function readPosition(script: LessonScript, written: WrittenPosition): PlayerPosition {
  const { stopIndex, runNumber, time, t } = written;
  if (runNumber !== undefined && !runNumbered(script, written))
    throw new Error('the figure in which it began has changed');
  const challenge = script.challenge(stopIndex);
  if (challenge) {
    const reader = (track: WrittenTrack) => (open: OpenTask) =>
      readTrack(open.run, { ...track, from: open.base, why: undefined });
    const { own, beside, replayed } = written;
    const position = readStage(
      challenge,
      { ...restingAt(script, stopIndex), t },
      {
        number: runNumber ?? 0,
        own: reader(own),
        earlier: beside?.from === undefined ? undefined : reader(beside),
        moment: replayed,
      },
    );
    return time === 'playing' ? { ...position, time } : position;
  }
  const usual = restingIn(script, written).tracks;
  const own = readTrack(script.runs(written)[0]!, written.own, usual[0]!.index);
  const tracks = script.isPaired(written) ? [own, besideTrack(script, written, own)] : usual.with(0, own);
  const position = { stopIndex, runNumber, mode: written.mode, time, t, tracks };
  const mode = modeOfStopped(script, position);
  if (isOffScript({ mode })) return { ...position, mode };
  const isAnimating = written.mode === 'animating' && (time === 'playing' || mode !== 'awaiting-move');
  return isAnimating ? position : { ...position, mode, time: stopped(time) };
}
