/** What the reader's input does in a task. A lesson's last task is a challenge that has no rule. */
import type { OpenChallenge } from '../../course/lesson/task/challenge.ts';
import { plain } from '../../course/lesson/lesson.ts';
import { allows, canSettle, isSameMove, makeMove, type Move } from '../../course/lesson/task/moves.ts';
import { attemptStatus } from '../../course/lesson/task/task.ts';
import { byHand } from '../../engine/action.ts';
import { mayHappen } from '../../engine/enabled.ts';
import { findInFlight } from '../../engine/world.ts';
import { ifPossible } from '../../engine/impossible.ts';
import { forkRun, latest, type Run } from '../../simulator/drivers/run.ts';
import { ROUND_NOT_OVER, sentence } from './actions.ts';
import { isReplayed, type ReplayStage, type TaskPosition, type TaskStage, type Track } from './position.ts';
import {
  atReplay,
  atStage,
  ATTEMPT,
  replayRange,
  solutionAfter,
  stepBack,
  taskAt,
  withinReplay,
} from './task-positions.ts';
import type { Intent, PlayerTransition } from './intent.ts';

/** A position in a task, with its run. */
export interface TaskState {
  readonly challenge: OpenChallenge;
  readonly at: TaskPosition;
  readonly run: Run;
}

const drawn = (to: TaskPosition): PlayerTransition => ({ to: { ...to, time: 'playing' } });

/** The stage in which the reader's own moves are made. Acting takes over from Show me, and leaves the rule as it is. */
const readersStage = ({ stage }: TaskPosition): TaskStage => (stage.name === 'retry' ? stage : ATTEMPT);

/** Why the task does not take a move of this kind now. */
export function refusalOf({ challenge, at, run }: TaskState, move: Move): string | undefined {
  const open = taskAt(challenge, at.stage);
  const { index } = at.tracks[0]!;
  if (isReplayed(at.stage)) return 'A replay only repeats the earlier moves.';
  if (!allows(open.task, run.protocol, move)) return 'This task does not allow that move.';
  const { isOver, solvedAt } = attemptStatus(open, run.branch, index);
  const amendsLast = solvedAt === undefined && isSameMove(run.branch.moments[index]!.action, move);
  if (isOver && !amendsLast) return 'This attempt has ended. Undo a move to go on.';
  const reason = open.forbids(run.branch, index, move)?.feedback;
  return reason && plain(reason);
}

/** If one of the moves is refused, none is made. */
function withMoves(taskState: TaskState, moves: readonly Move[]): PlayerTransition {
  const { challenge, at } = taskState;
  const stage = readersStage(at);
  const run = forkRun(taskState.run, at.tracks[0]!.index, 0);
  for (const move of moves) {
    // A second press on a message that is still being drawn.
    if ('message' in move && !findInFlight(latest(run).world, move.message)) return {};
    const isMidRound = move.kind === 'fire' && !mayHappen(run.protocol, latest(run).world, move);
    let notice = refusalOf(taskState, move) ?? (isMidRound ? ROUND_NOT_OVER : undefined);
    if (notice === undefined)
      ifPossible(
        () => makeMove(taskAt(challenge, stage), run, move),
        (why) => (notice = sentence(why)),
      );
    if (notice !== undefined) return { notice };
  }
  const to = atStage(challenge, at, stage, run);
  // A choice of lies has nothing to draw, and its menu stays open.
  return latest(run).action?.kind === 'turn' ? { to } : drawn(to);
}

/** The move of an attempt's solution that follows moment `after`. By default, the first. */
function withShownMove({ challenge, at }: TaskState, attempt: Track, after = -1): PlayerTransition {
  const { run, ends } = solutionAfter(challenge, attempt);
  const end = ends.find((one) => one > after);
  return end === undefined ? {} : drawn(atStage(challenge, at, { name: 'solution', attempt }, run, end));
}

/** One more move of the solution that continues the reader's attempt. */
function withSolution(taskState: TaskState): PlayerTransition {
  const { stage, tracks } = taskState.at;
  return stage.name === 'solution'
    ? withShownMove(taskState, stage.attempt, tracks[0]!.index)
    : withShownMove(taskState, tracks[0]!);
}

/** Whether nobody has made or been shown a move. */
export const isUntouched = ({ challenge, at }: TaskState): boolean =>
  at.stage.name === 'attempt' && at.tracks[0]!.index === challenge.weak.base;

/** What Next does. */
export function nextInTask(
  taskState: TaskState,
): 'solution' | 'settle' | 'replay' | 'skip' | 'outcome' | 'leave' {
  const { challenge, at, run } = taskState;
  const { stage } = at;
  if (isReplayed(stage))
    return stage.moment !== undefined ? 'skip' : stage.name === 'replay' ? 'outcome' : 'leave';
  const { world, index } = run.branch.moments[at.tracks[0]!.index]!;
  const { ends, solvedAt } = attemptStatus(taskAt(challenge, stage), run.branch, index);
  const isPrepared = stage.name !== 'solution' && ends.length > 0 && canSettle(run.protocol, world);
  if (isPrepared && refusalOf(taskState, { kind: 'settle' }) === undefined) return 'settle';
  if (stage.name === 'retry') return 'leave';
  return solvedAt === undefined ? 'solution' : challenge.guarded ? 'replay' : 'leave';
}

/** While moves are being made, by the reader or by Show me. */
function whileMoving(taskState: TaskState, intent: Intent): PlayerTransition | undefined {
  const { challenge, at, run } = taskState;
  const { stage } = at;
  const finished: PlayerTransition = { to: { ...at, time: 'idle' } };
  switch (intent.kind) {
    case 'show-solution':
      return stage.name === 'retry' ? {} : withSolution(taskState);
    case 'continue-from':
      return { to: atStage(challenge, at, readersStage(at), run, intent.index) };
    case 'next': {
      if (at.time === 'playing') return finished;
      const next = nextInTask(taskState);
      if (next === 'leave') return undefined;
      if (next === 'settle') return withMoves(taskState, [{ kind: next }]);
      if (next === 'solution') return withSolution(taskState);
      return drawn(atReplay(challenge, at, 'replay', { ...stage, attack: at.tracks[0]! }));
    }
    case 'replay':
      return drawn(at);
    case 'pause':
    case 'stop':
    case 'step':
      return finished;
    default:
      return {};
  }
}

function inReplay(taskState: TaskState, stage: ReplayStage, intent: Intent): PlayerTransition | undefined {
  const { challenge, at } = taskState;
  const next = at.time === 'playing' ? 'skip' : nextInTask(taskState);
  const end = atReplay(challenge, at, stage.name, stage);
  const playOutcome = (): PlayerTransition => drawn(atReplay(challenge, at, 'outcome', stage));
  switch (intent.kind) {
    case 'next':
      return next === 'leave' ? undefined : next === 'skip' ? { to: end } : playOutcome();
    case 'play':
      return next === 'leave' ? {} : next === 'skip' ? drawn(at) : playOutcome();
    case 'pause':
    case 'stop':
      return { to: stage.moment === undefined ? end : { ...at, time: 'paused' } };
    case 'step':
      return { to: withinReplay(challenge, at, stage, replayRange(challenge, stage).shown + intent.by) };
    case 'replay':
      return drawn(atReplay(challenge, at, 'replay', stage));
    case 'retry':
      return { to: atStage(challenge, at, { name: 'retry', attack: stage.attack, attempt: stage.attempt }) };
    default:
      return {};
  }
}

/** Undefined if the intent leads out of the task. */
export function taskTransition(taskState: TaskState, intent: Intent): PlayerTransition | undefined {
  const { challenge, at, run } = taskState;
  switch (intent.kind) {
    case 'act':
      return withMoves(taskState, intent.actions.map(byHand));
    case 'settle':
      return withMoves(taskState, [{ kind: 'settle' }]);
    case 'show-attack':
      return withShownMove(taskState, intent.attack);
    case 'back': {
      const to = stepBack(challenge, at, run);
      return to && { to };
    }
    case 'go':
      return undefined;
    default:
      return isReplayed(at.stage) ? inReplay(taskState, at.stage, intent) : whileMoving(taskState, intent);
  }
}
