/** An attack as a list of moves: how a phone writes it, and how the lecturer's browser replays and judges it. */
import {
  allows,
  type KnownMove,
  makeMove,
  type Move,
  movesIn,
  repeatMove,
} from '../../../../course/lesson/task/moves.ts';
import { attemptStatus, attemptWith, type OpenTask } from '../../../../course/lesson/task/task.ts';
import { mayHappen } from '../../../../engine/enabled.ts';
import { ifPossible } from '../../../../engine/impossible.ts';
import { findInFlight, nodeOf } from '../../../../engine/world.ts';
import type { Track } from '../../../../playback/player/position.ts';
import { trackOf } from '../../../../playback/player/task-positions.ts';
import { latest, type Run } from '../../../../simulator/drivers/run.ts';
import { readAction, writeAction } from '../../../../simulator/timeline/user-actions.ts';
import { moveInWords } from '../../../../app/stop/task/move-words.ts';
import { offeredMove } from './offered-moves.ts';

/** Undefined unless the attempt has won by moment `index`. */
export function writeAttack(open: OpenTask, { branch }: Run, index: number): string | undefined {
  const { solvedAt } = attemptStatus(open, branch, index);
  if (solvedAt === undefined) return undefined;
  return movesIn(open, branch, solvedAt)
    .map(({ move, in: { setup } }) => (move.kind === 'settle' ? move.kind : writeAction(setup.cluster, move)))
    .join('~');
}

export interface WinningAttack {
  readonly track: Track;
  readonly known: readonly KnownMove[];
  /** A sentence for each move. */
  readonly moves: readonly string[];
  /** The same for attacks that differ only in the names of the nodes, or in the order of moves at different nodes. */
  readonly idea: string;
}

function ideaOf(run: Run, moves: readonly KnownMove[]): string {
  const { viewModel } = run.protocol;
  const byNode = new Map<string, string>();
  for (const known of moves) {
    const { move, in: world } = known;
    const { index, kinds } = world.setup.cluster;
    const message = 'message' in move ? findInFlight(world, move.message) : undefined;
    const node = message?.to ?? ('node' in move ? move.node : undefined);
    const words = [
      node && viewModel.nodeDisplay(nodeOf(world, node), world).role,
      moveInWords(run, known),
      message && viewModel.messageDisplay(message, world).label,
    ].join();
    const nameless = words.replace(/\w+/g, (word) => kinds[index.get(word) ?? -1] ?? word);
    byNode.set(node ?? '', `${byNode.get(node ?? '') ?? ''}${nameless};`);
  }
  return [...byNode.values()].sort().join('\n');
}

function isAllowed(open: OpenTask, run: Run, move: Move): boolean {
  const { world, index } = latest(run);
  return (
    allows(open.task, run.protocol, move) &&
    (move.kind !== 'fire' || mayHappen(run.protocol, world, move)) &&
    !open.forbids(run.branch, index, move)
  );
}

/** Returns undefined if the attack does not win, and throws if a move is unreadable or impossible. */
export function judgeAttack(open: OpenTask, written: string): WinningAttack | undefined {
  const run = attemptWith(open);
  const { cluster } = latest(run).world.setup;
  for (const text of written.split('~')) {
    const move = offeredMove(open, run, text === 'settle' ? { kind: text } : readAction(cluster, text));
    if (!move || !isAllowed(open, run, move)) return undefined;
    makeMove(open, run, move);
    const { index } = latest(run);
    const { solvedAt, isOver } = attemptStatus(open, run.branch, index);
    if (solvedAt !== undefined) {
      const moves = movesIn(open, run.branch, index);
      return {
        track: trackOf(open, run),
        known: moves,
        moves: moves.map((one) => moveInWords(run, one)),
        idea: ideaOf(run, moves),
      };
    }
    if (isOver) return undefined;
  }
  return undefined;
}

/** The attack without one move, and without those that are then impossible, if that still wins. */
function without(open: OpenTask, { known }: WinningAttack, at: number): WinningAttack | undefined {
  const run = attemptWith(open);
  for (const move of known.toSpliced(at, 1)) {
    repeatMove(open, run, move);
    const written = writeAttack(open, run, latest(run).index);
    if (written !== undefined) return judgeAttack(open, written);
  }
  return undefined;
}

/** Takes moves out until the attack needs every one. */
export function withoutSpareMoves(open: OpenTask, attack: WinningAttack): WinningAttack {
  for (let at = 0; at < attack.known.length; at++) {
    const shorter = without(open, attack, at);
    if (shorter && shorter.known.length < attack.known.length) return withoutSpareMoves(open, shorter);
  }
  return attack;
}

/** Whether the lecturer's browser will count this attack. */
export const countsInClass = (open: OpenTask, written: string): boolean =>
  ifPossible(() => judgeAttack(open, written)) !== undefined;
