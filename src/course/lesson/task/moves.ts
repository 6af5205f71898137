/** The moves of a task: which are allowed, what follows each by itself, and how to find them in a run. */
import { type Action, arrivalOrLoss } from '../../../engine/action.ts';
import { due } from '../../../engine/enabled.ts';
import { sameContent } from '../../../engine/fingerprint.ts';
import { ifPossible, readingInput } from '../../../engine/impossible.ts';
import { isWaiting } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { findInFlight, type Message, type World } from '../../../engine/world.ts';
import { momentFor } from '../../../simulator/drivers/paced.ts';
import { act, latest, type Run, tick } from '../../../simulator/drivers/run.ts';
import { createScriptDriver } from '../../../simulator/drivers/script.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import { type MoveKind, SCRIPT_FORMS, TASK_MOVES } from '../language/actions.ts';
import { languageOf } from '../language/script.ts';
import type { AnyTask, ScriptLine } from '../lesson.ts';

/** One student move. `settle` delivers all messages, including replies, or completes all rounds. */
export type Move = Action | { readonly kind: 'settle' };

export const moveKindOf = ({ kind }: Move): MoveKind | undefined =>
  kind === 'settle' ? kind : SCRIPT_FORMS[kind].move;

const SAMPLES = Object.values(TASK_MOVES).flatMap(({ sample }) => sample ?? []);

/** One move of each kind that only a link's menu offers, and of each that only a node's menu offers. */
export const LINK_MOVES = SAMPLES.filter((move) => !('node' in move));
export const MENU_MOVES = SAMPLES.flatMap((move) => ('node' in move ? move : []));

/** Whether anything happens by itself after a move. */
export const hasFollowUp = ({ routine, sequel }: Pick<AnyTask, 'routine' | 'sequel'>): boolean =>
  (routine ?? sequel) !== undefined;

/** Whether the task allows a move. One with an empty name for its node stands for its whole kind. */
export function allows(
  task: Pick<AnyTask, 'only' | 'targets' | 'routine' | 'sequel'>,
  protocol: Protocol,
  move: Move,
): boolean {
  const { only, targets } = task;
  if (move.kind === 'settle' && hasFollowUp(task)) return false;
  const kind = moveKindOf(move);
  if (kind === undefined || !only) return kind !== undefined && !TASK_MOVES[kind].isNamedOnly;
  const isTarget = (name: string): boolean =>
    !('node' in move) ||
    [name, ''].includes(move.node ?? '') ||
    (move.kind === 'command' && move.command.startsWith(`${name} `)) ||
    (move.kind === 'fire' && [move.timer, protocol.names[move.timer]].includes(name));
  const covers = (one: MoveKind): boolean => only.includes(one) && (targets?.[one]?.some(isTarget) ?? true);
  return covers(kind) || (move.kind === 'command' && covers('ask') && !protocol.isOrder?.(move.command));
}

/** Whether synchronous rounds advance automatically. */
export const advancesRounds = ({ inRounds }: Protocol, { held }: World): boolean =>
  inRounds === true && !held;

/** Runs until no message is in flight, or until the last synchronous round ends. */
export function settle(run: Run): void {
  createScriptDriver(run).runUntil(
    (world) => !advancesRounds(run.protocol, world) && world.inFlight.every((one) => isWaiting(world, one)),
  );
}

/** A move, and the state before it. */
export interface KnownMove {
  readonly in: World;
  readonly move: Move;
}

/** Where a task is played. */
export interface TaskBoard {
  readonly task: AnyTask;
  /** The lesson's run, followed by the task's setup. */
  readonly run: Run;
  /** Its last moment: the first move comes after it. */
  readonly base: number;
  /** Whether the task is solved at a moment on a branch of `run`. */
  isDone(branch: Branch, index: number): boolean;
}

/** Whether `settle` has anything to do. */
export const canSettle = (protocol: Protocol, world: World): boolean =>
  advancesRounds(protocol, world) ? due(world) !== undefined : world.inFlight.length > 0;

/** Whether a word of `routine=` covers a type of message. */
export const coversType = (word: string, { names }: Protocol, type: string): boolean =>
  ['all', type, names[type]].some((name) => name?.toLowerCase() === word.toLowerCase());

const isRoutine = ({ task, run }: TaskBoard, { body }: Message): boolean =>
  task.routine?.some((word) => coversType(word, run.protocol, body.type)) === true;

export const deliversRoutine = (board: TaskBoard, { action, message }: Moment): boolean =>
  (action?.kind === 'deliver' || action?.kind === 'lose') && isRoutine(board, message!);

/** Two nodes may answer each other forever. */
const MAX_ROUTINE_MESSAGES = 300;

/** It stops at the goal, because the next message may repair the harm before anyone has seen it. */
function deliverRoutine(board: TaskBoard, run: Run): void {
  for (let i = 0; i < MAX_ROUTINE_MESSAGES; i++) {
    const { world, index } = latest(run);
    const next = world.inFlight.find((one) => isRoutine(board, one) && !isWaiting(world, one));
    if (!next || board.isDone(run.branch, index)) return;
    const action = arrivalOrLoss(next);
    // What the clock does by itself takes no room in a link.
    if (!sameContent(due(world)!.action, action) || !tick(run))
      act(run, action, 'user', Math.max(world.now, next.endsAt));
  }
}

/** A line with `{node}` is tried for every node. */
function playWherePossible(lines: readonly ScriptLine[], { base }: TaskBoard, run: Run): void {
  const nodes = latest(run).world.setup.cluster.ids;
  for (const { text } of lines)
    for (const line of new Set(nodes.map((node) => text.replaceAll('{node}', node)))) {
      const action = languageOf(run.protocol).action(line, { nodes });
      if (action.ok) ifPossible(() => readingInput(() => action.play(run, base)));
    }
}

/** Appends a move and what follows it, with the same timing as in the interface. Throws if it is impossible. */
export function makeMove(board: TaskBoard, run: Run, move: Move): void {
  if (move.kind === 'settle') settle(run);
  else act(run, move, 'user', momentFor(move, latest(run).world));
  playWherePossible(board.task.sequel ?? [], board, run);
  deliverRoutine(board, run);
}

/** Delivers whatever the moves have held back, and then plays each of the lines to its end. */
export function finishRun(board: TaskBoard, run: Run, lines: readonly ScriptLine[]): void {
  const unattended = { ...board, task: { ...board.task, routine: ['all'] } };
  deliverRoutine(unattended, run);
  for (const line of lines) {
    playWherePossible([line], board, run);
    deliverRoutine(unattended, run);
  }
}

/** The move that begins with a moment. Consecutive events of the clock are one `settle`, unless they follow a move by themselves. */
function moveAt(board: TaskBoard, { moments }: Branch, at: number): Move | undefined {
  const { task, run, base } = board;
  const { by, action } = moments[at]!;
  if (hasFollowUp(task))
    return by === 'user' && allows(task, run.protocol, action!) && !deliversRoutine(board, moments[at]!)
      ? action
      : undefined;
  if (by !== 'clock') return action;
  return at === base + 1 || moments[at - 1]!.by !== 'clock' ? { kind: 'settle' } : undefined;
}

/** Choosing a node's lies one by one is a single move. */
export const isSameMove = (a: Move | undefined, b: Move): boolean =>
  a?.kind === 'turn' && b.kind === 'turn' && a.node === b.node;

/** The moves up to a moment. Each comes after moment `from`. */
export function movesIn(
  board: TaskBoard,
  branch: Branch,
  index: number,
): readonly (KnownMove & { readonly from: number })[] {
  const moves: (KnownMove & { readonly from: number })[] = [];
  for (let from = board.base; from < index; from++) {
    const move = moveAt(board, branch, from + 1);
    if (!move) continue;
    const start = isSameMove(moves.at(-1)?.move, move)
      ? moves.pop()!
      : { from, in: branch.moments[from]!.world };
    moves.push({ ...start, move });
  }
  return moves;
}

/** The moments up to `index` at which a move ends. */
export const moveEnds = (board: TaskBoard, branch: Branch, index: number): readonly number[] =>
  movesIn(board, branch, index).map((_, i, moves) => moves[i + 1]?.from ?? index);

/** The same move in another state. Its message is one with the same link and type, and if possible the same content or place. */
function translated({ move, in: there }: KnownMove, { inFlight }: World): Move | undefined {
  if (!('message' in move)) return move;
  const meant = findInFlight(there, move.message)!;
  const isSimilar = ({ from, to, body }: Message): boolean =>
    from === meant.from && to === meant.to && body.type === meant.body.type;
  const similar = inFlight.filter(isSimilar);
  const place = there.inFlight.filter(isSimilar).indexOf(meant);
  const equal = similar.filter(({ body }) => sameContent(body, meant.body));
  const match = equal.find(({ id }) => id === meant.id) ?? equal[0] ?? similar[place] ?? similar[0];
  return match && { ...move, message: match.id };
}

/** Appends a move that was made in another run. Undefined if it does not exist in this one. */
export function repeatMove(board: TaskBoard, run: Run, known: KnownMove): KnownMove | undefined {
  const { world, index } = latest(run);
  const move = translated(known, world);
  if (move) ifPossible(() => makeMove(board, run, move));
  return latest(run).index > index ? { in: world, move: move! } : undefined;
}
