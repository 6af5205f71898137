/** What the reader's input does in a task. A lesson's last task is a challenge that has no rule. */
import type { OpenChallenge } from '../../course/lesson/task/challenge.ts';
import { plain } from '../../course/lesson/lesson.ts';
import { allows, canSettle, isSameMove, makeMove, type Move } from '../../course/lesson/task/moves.ts';
import { attemptStatus, attemptWith } from '../../course/lesson/task/task.ts';
import { mayHappen } from '../../engine/enabled.ts';
import { ifPossible } from '../../engine/impossible.ts';
import { forkRun, latest, type Run } from '../../simulator/drivers/run.ts';
import { ROUND_NOT_OVER, sentence } from './actions.ts';
import { isReplayed, type PlayerPosition, stageOf } from './position.ts';
import { atStage, stageFrom, stepBack, taskAt } from './task-positions.ts';
import type { Intent, PlayerTransition } from './intent.ts';

/** A position in a task, with its run. */
export interface TaskScene {
  readonly challenge: OpenChallenge;
  readonly at: PlayerPosition;
  readonly run: Run;
}

const drawn = (to: PlayerPosition): PlayerTransition => ({ to: { ...to, time: 'playing' } });

/** Why the task does not take a move of this kind now. */
export function refusalOf({ challenge, at, run }: TaskScene, move: Move): string | undefined {
  const open = taskAt(challenge, stageOf(at))!;
  const { index } = at.tracks[0]!;
  if (isReplayed(stageOf(at))) return 'A replay only repeats the earlier moves.';
  if (!allows(open.task, run.protocol, move)) return 'This task does not allow that move.';
  const { isOver, solvedAt } = attemptStatus(open, run.branch, index);
  const amendsLast = solvedAt === undefined && isSameMove(run.branch.moments[index]!.action, move);
  if (isOver && !amendsLast) return 'This attempt has ended. Undo a move to go on.';
  const reason = open.forbids(run.branch, index, move)?.feedback;
  return reason && plain(reason);
}

/** If one of the moves is refused, none is made. */
function withMoves(scene: TaskScene, moves: readonly Move[]): PlayerTransition {
  const { challenge, at } = scene;
  const stage = stageOf(at) === 'retry' ? 'retry' : 'attempt';
  const run = forkRun(scene.run, at.tracks[0]!.index, 0);
  for (const move of moves) {
    const isMidRound = move.kind === 'fire' && !mayHappen(run.protocol, latest(run).world, move);
    let notice = refusalOf(scene, move) ?? (isMidRound ? ROUND_NOT_OVER : undefined);
    if (notice === undefined)
      ifPossible(
        () => makeMove(taskAt(challenge, stage)!, run, move),
        (why) => (notice = sentence(why)),
      );
    if (notice !== undefined) return { notice };
  }
  const to = atStage(challenge, at, stage, run);
  // A choice of lies has nothing to draw, and its menu stays open.
  return latest(run).action?.kind === 'turn' ? { to } : drawn(to);
}

/** The author's solution, one move further than it is shown. */
function withSolution({ challenge, at }: TaskScene): PlayerTransition {
  const { weak } = challenge;
  const shown = stageOf(at) === 'solution' ? at.tracks[0]!.index : weak.base;
  const run = attemptWith(weak);
  for (const { move } of weak.solution) if (latest(run).index <= shown) makeMove(weak, run, move);
  return drawn(atStage(challenge, at, 'solution', run));
}

/** What Next does. */
export function nextInTask(scene: TaskScene): 'solution' | 'settle' | 'replay' | 'outcome' | 'leave' {
  const { challenge, at, run } = scene;
  const stage = stageOf(at);
  if (isReplayed(stage)) return stage === 'replay' ? 'outcome' : 'leave';
  const { world, index } = run.branch.moments[at.tracks[0]!.index]!;
  const { ends, solvedAt } = attemptStatus(taskAt(challenge, stage)!, run.branch, index);
  const isPrepared = stage !== 'solution' && ends.length > 0 && canSettle(run.protocol, world);
  if (isPrepared && refusalOf(scene, { kind: 'settle' }) === undefined) return 'settle';
  if (stage === 'retry') return 'leave';
  return solvedAt === undefined ? 'solution' : challenge.guarded ? 'replay' : 'leave';
}

/** Undefined if the intent leads out of the task. */
export function taskTransition(scene: TaskScene, intent: Intent): PlayerTransition | undefined {
  const { challenge, at, run } = scene;
  const stage = stageOf(at);
  const finished: PlayerTransition = { to: { ...at, time: 'idle' } };
  switch (intent.kind) {
    case 'act':
      return withMoves(scene, intent.actions);
    case 'settle':
      return withMoves(scene, [{ kind: 'settle' }]);
    case 'show-solution':
      return withSolution(scene);
    case 'retry':
      return { to: challenge.guarded && atStage(challenge, at, 'retry') };
    case 'continue-from':
      return isReplayed(stage)
        ? {}
        : { to: atStage(challenge, at, stage === 'retry' ? stage : 'attempt', run, intent.index) };
    case 'next': {
      if (at.time === 'playing') return finished;
      const next = nextInTask(scene);
      if (next === 'leave') return undefined;
      if (next === 'settle') return withMoves(scene, [{ kind: next }]);
      return next === 'solution'
        ? withSolution(scene)
        : drawn(stageFrom(challenge, at, next, at.attack ?? at.tracks[0]!));
    }
    case 'back': {
      const to = stepBack(challenge, at, run);
      return to && { to };
    }
    case 'go':
      return undefined;
    case 'replay':
      return drawn(at);
    case 'pause':
    case 'stop':
      return finished;
    default:
      return {};
  }
}
