import { TASK_MOVES } from '../../../course/lesson/language/actions.ts';
import { allows, type Move } from '../../../course/lesson/task/moves.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Player } from '../../../playback/player/player.ts';
import { refusalOf } from '../../../playback/player/task-transition.ts';

/** Why a node's menu offers none of these moves. Undefined if it may still have settings, such as a clock's speed. */
export function whyNoMoves(player: Player, node: NodeId, moves: readonly Move[]): string | undefined {
  const taskState = player.task();
  if (!taskState) return undefined;
  const { task } = taskState.challenge.weak;
  const named = (task.only ?? []).map((kind) => TASK_MOVES[kind]);
  if (named.some(({ isNamedOnly, isOnNode, sample }) => isNamedOnly && isOnNode && sample)) return undefined;
  const reasons = moves
    .filter((move) => allows(task, taskState.run.protocol, move))
    .map((move) => refusalOf(taskState, move));
  return reasons.find(Boolean) ?? `There is no move to make on ${node} now.`;
}
