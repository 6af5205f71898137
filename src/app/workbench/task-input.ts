/** What the figure and its menus offer while a player is in a task, or run by hand. */
import { allows, type Move } from '../../course/lesson/task/moves.ts';
import { type Action, arrivalOrLoss } from '../../engine/action.ts';
import { isWaiting } from '../../engine/node-faults.ts';
import type { Message } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { isUntouched, refusalOf, type TaskState } from '../../playback/player/task-transition.ts';

/** Whether the task takes a move of that kind now. Undefined outside a task. */
export function movesAllowedBy(player: Player): ((move: Move) => boolean) | undefined {
  const taskState = player.task();
  return taskState && ((move) => refusalOf(taskState, move) === undefined);
}

export const hasMessageMenus = ({ challenge, run }: TaskState): boolean =>
  (['drop', 'duplicate', 'tamper'] as const).some((kind) =>
    allows(challenge.weak.task, run.protocol, { kind, message: 0, text: '' }),
  );

/** If delivery is the only option, a press skips the menu, and the page says so throughout. */
export const deliversAtOnce = (taskState: TaskState | undefined): boolean =>
  taskState !== undefined &&
  !hasMessageMenus(taskState) &&
  refusalOf(taskState, { kind: 'deliver', message: 0 }) === undefined;

/** What a press on a waiting message does instead of opening its menu. By hand, a traitor's message keeps the menu for its lies. */
export function pressedMove(player: Player, message: Message): Action | undefined {
  const [taskState, { world }] = [player.task(), player.moment()];
  const isAtOnce = taskState
    ? message.lost === '' && deliversAtOnce(taskState)
    : player.store.getState().mode === 'manual' &&
      !(message.from in world.byzantine) &&
      !isWaiting(world, message);
  return isAtOnce ? arrivalOrLoss(message) : undefined;
}

export const playMove = (player: Player, move: Move): boolean =>
  move.kind === 'settle' ? player.dispatch(move) : player.act(move);

/** Whether Back stays within a challenge. */
export function hasMoves(player: Player): boolean {
  const taskState = player.task();
  return taskState !== undefined && !isUntouched(taskState);
}
