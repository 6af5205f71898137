/** Holds a position: it asks `transition` for the next one, shows that, and keeps the old one for Undo. */
import type { Run } from '../../simulator/drivers/run.ts';
import { batch } from './batch.ts';
import type { Cursor } from './cursor.ts';
import {
  beforeLastAction,
  createHistory,
  clearHistory,
  pushUndo,
  popAndRestore,
  type UndoEntry,
} from './history.ts';
import type { ScriptPlace } from './lesson-script.ts';
import { animateMove, drawTask } from './move-animation.ts';
import type { PlayCause, PlayerControls, PlayerRules } from './player-types.ts';
import {
  isOffScript,
  isReplayed,
  type TaskPosition,
  type PlayerPosition,
  stopped,
  type TimeState,
  partingOf,
} from './position.ts';
import { invitationAt, modeOfStopped } from './script-positions.ts';
import { createTracks } from './tracks.ts';
import type { Intent, PlayerTransition } from './intent.ts';
import { transition } from './transition.ts';
import { createTransport, type FollowingRun, type Transport } from './transport.ts';
import { stepBack } from './task-positions.ts';
import type { TaskState } from './task-transition.ts';

export interface PlayerController {
  readonly controls: PlayerControls;
  readonly transport: Transport;
  /** The runs on screen. */
  readonly shown: () => readonly Cursor[];
  /** What an intent would lead to. */
  readonly consider: (intent: Intent) => PlayerTransition;
  /** The branch of the second run that was last shown beside each of the first. */
  readonly partners: WeakMap<Run, Run>;
}

/** Whether the two have the same runs, whatever moments they show. */
export const hasSameRuns = (a: PlayerPosition, b: PlayerPosition): boolean =>
  a.stopIndex === b.stopIndex &&
  a.runNumber === b.runNumber &&
  a.stage?.name === b.stage?.name &&
  a.tracks.every((track, side) => partingOf(track, b.tracks[side]!) === Infinity);

/** Undo covers what the reader did to the run, and the end of a what-if. Back and the timeline cover the rest. */
const isUndoable = ({ kind }: Intent, before: PlayerPosition, to: PlayerPosition): boolean =>
  kind === 'act' ||
  kind === 'continue-from' ||
  kind === 'reset' ||
  (to.mode === 'manual' &&
    (before.stage?.name !== to.stage?.name || before.tracks[0]!.index !== to.tracks[0]!.index)) ||
  (kind === 'next' && before.mode === 'awaiting-move') ||
  isOffScript(before) !== isOffScript(to);

/** Where a task's position comes to rest once it has been drawn. */
const destinationOf = (at: TaskPosition): TaskPosition =>
  isReplayed(at.stage) && at.time === 'playing' ? { ...at, stage: { ...at.stage, moment: undefined } } : at;

export function createController(cursors: readonly Cursor[], rules: PlayerRules): PlayerController {
  const { script, history = createHistory() } = rules;
  const [first, second] = cursors as readonly [Cursor, Cursor?];
  const tracks = cursors.map((cursor, side) =>
    createTracks(cursor, script ? undefined : (rules.starts?.[side] ?? cursor.lastIndex())),
  );
  let place: ScriptPlace = { stopIndex: 0, runNumber: undefined };
  /** In a task, only a transition changes the position, however far its last move has been drawn. */
  let taskState: TaskState | undefined;
  /** How each challenge was left, so that a stray key loses no attempt. */
  const attempts = new Map<number, PlayerPosition>();
  /** What the time is while the transport stands still. */
  let standstill: TimeState = 'idle';
  let follower: FollowingRun | undefined = second && { cursor: second, last: Infinity };
  const partners = new WeakMap<Run, Run>(second ? [[first.run(), second.run()]] : []);
  const transport = createTransport(cursors, () => follower);
  const shown = (): readonly Cursor[] => (follower ? cursors : [first]);

  function position(): PlayerPosition {
    const { mode, playing, index } = first.state();
    const time = playing ? 'playing' : standstill;
    if (taskState) {
      const { at } = taskState;
      return isReplayed(at.stage) && index < at.tracks[0]!.index
        ? { ...at, time, t: transport.shownTime(), stage: { ...at.stage, moment: index } }
        : { ...at, time };
    }
    return { ...place, mode, time, t: transport.shownTime(), tracks: tracks.map((one) => one.shown()) };
  }

  const task = (): TaskState | undefined => taskState;

  /** On script, the second run must not get ahead of the reader's move or the end of the stop. */
  function followerAt(at: PlayerPosition): FollowingRun | undefined {
    if (!second || script?.isPaired(at) === false) return undefined;
    if (!script || isOffScript(at)) return { cursor: second, last: Infinity };
    const last = invitationAt(script, at)?.beside?.from ?? script.stops[at.stopIndex]!.beside?.to;
    return { cursor: second, last: last ?? 0 };
  }

  function show(to: PlayerPosition, cause: PlayCause, before: PlayerPosition): string | undefined {
    const { stopIndex, runNumber, stage, mode, time } = to;
    transport.stop();
    [place, standstill, follower] = [{ stopIndex, runNumber }, stopped(time), followerAt(to)];
    const scripts = script?.runs(to);
    const failures = tracks.map((one, side) => one.show(to.tracks[side]!, scripts?.[side]));
    for (const { store, state } of cursors) store.setState({ mode, transitions: state().transitions + 1 });
    if (second) partners.set(first.run(), second.run());
    const t = Math.max(to.t, ...shown().map(({ moment }) => moment().world.now));
    if (t !== transport.clock.t) transport.clock.seek(t);
    const challenge = rules.challenge ?? script?.challenge(stopIndex);
    const shownTask = challenge && stage && { challenge, at: { ...to, stage }, run: first.run() };
    taskState = shownTask && { ...shownTask, at: destinationOf(shownTask.at) };
    if (taskState) attempts.set(stopIndex, { ...taskState.at, time: stopped(time) });
    rules.onShow?.(to);
    const failure = failures.find(Boolean);
    if (failure) return failure;
    if (shownTask) drawTask(first, transport, shownTask);
    else if (time === 'playing' && !rules.pace?.(cause, before)) transport.playFreely();
    return undefined;
  }

  function consider(intent: Intent, at = position()): PlayerTransition {
    const runs = shown().map(({ run, moment }) => ({ protocol: run().protocol, moment: moment() }));
    const shownTask = taskState && at.stage && { ...taskState, at: { ...at, stage: at.stage } };
    return transition(at, intent, { shown: runs, rules }, script, shownTask);
  }

  /** A manual move counts from the click on, although it takes a moment to draw. */
  function positionAfterMoves(): PlayerPosition {
    if (first.state().mode === 'manual' && !isReplayed(taskState?.at.stage)) transport.finish();
    return position();
  }

  const dispatch = (intent: Intent): boolean =>
    batch(() => {
      const isMove = intent.kind === 'act' || intent.kind === 'continue-from';
      if (intent.kind === 'pause' || intent.kind === 'stop') transport.catchUp();
      const before = isMove ? positionAfterMoves() : position();
      const { to, notice } = consider(intent, before);
      // The first run's controls show the notices of both.
      if (isMove || taskState) first.store.setState({ notice });
      if (!to) return false;
      if (to.stopIndex !== before.stopIndex) clearHistory(history);
      else if (isUndoable(intent, before, to)) pushUndo(history, { position: before, restore });
      const left = to.stopIndex === before.stopIndex ? undefined : attempts.get(to.stopIndex);
      // Next starts a challenge afresh once its solution has been shown or replayed.
      show(
        left && (intent.kind !== 'next' || left.stage?.name === 'attempt') ? left : to,
        intent.kind,
        before,
      );
      if (isMove && to.mode === 'manual' && !taskState)
        animateMove(first, transport, before.tracks[0]!.index);
      return true;
    });

  function restore(to: PlayerPosition): void {
    // The lab's panel decides whether its clock runs, so Undo leaves that alone.
    const mode = !script ? first.state().mode : isOffScript(to) ? modeOfStopped(script, to) : to.mode;
    first.store.setState({ notice: undefined });
    show({ ...to, mode }, 'open', position());
    rules.onRestore?.();
  }

  function leave(): UndoEntry {
    const now = { position: positionAfterMoves(), restore };
    transport.stop();
    return now;
  }

  const previous = (): PlayerPosition | undefined =>
    taskState
      ? stepBack(taskState.challenge, taskState.at, taskState.run)
      : beforeLastAction(position(), rules.isSetup);
  const canUndo = (): boolean => history.getState().undoStack.length > 0 || previous() !== undefined;
  const { clock: head, hold, film, playOut, finish, setSpeed } = transport;
  const controls: PlayerControls = {
    ...{ head, hold, film, playOut, finish, setSpeed, history, position, dispatch, canUndo, task },
    open: (to) =>
      batch(() => {
        const before = position();
        if (!hasSameRuns(before, to)) clearHistory(history);
        return show(to, 'open', before);
      }),
    undo() {
      if (canUndo()) batch(() => popAndRestore(history, 'undoStack', leave(), previous()));
    },
    redo() {
      if (history.getState().redoStack.length > 0) batch(() => popAndRestore(history, 'redoStack', leave()));
    },
    stopAndPushUndo: () => batch(() => pushUndo(history, leave())),
    play: () => void dispatch({ kind: 'play' }),
    pause: () => void dispatch({ kind: 'pause' }),
    stop: () => void dispatch({ kind: 'stop' }),
    toggle() {
      const { time } = positionAfterMoves();
      // An idle run has nothing to pause, but whoever pauses with a menu open wants to stage a fault.
      dispatch({ kind: time === 'playing' || (time === 'idle' && first.state().isHeld) ? 'pause' : 'play' });
    },
    close: transport.stop,
  };
  return { controls, transport, shown, consider, partners };
}
