/** Lists a task's moves by node, as the menus of the nodes and of the messages offer them. */
import { taskCommands } from '../../course/lesson/task/available-moves.ts';
import { allows as taskAllows, MENU_MOVES } from '../../course/lesson/task/moves.ts';
import type { Action } from '../../engine/action.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Node, NodeId } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { offeredWords } from '../../views/narration/action.ts';
import { messageInWords } from '../../views/shared/labels/spoken.ts';
import { offersFor } from './message-offers.ts';
import { nodeActionsOf } from './node-actions.ts';
import { movesAllowedBy } from './task-input.ts';

export interface ListedMove {
  /** The move's words in the menu, and a name that also says what it acts on. */
  readonly label: string;
  readonly name: string;
  readonly actions: readonly Action[];
}

export interface NodeChoices {
  readonly node: NodeId;
  readonly up: boolean;
  /** The messages in flight to the node. */
  readonly arrivals: readonly {
    readonly id: number;
    readonly says: string;
    readonly choices: readonly ListedMove[];
  }[];
  readonly choices: readonly ListedMove[];
  /** The node's menu has moves that are too many to list, such as lies. */
  readonly hasMore: boolean;
}

/** The player must be in a task. Nodes without moves are left out. */
export function choicesOf(player: Player): readonly NodeChoices[] {
  const { protocol } = player;
  const { world } = player.moment();
  const allows = movesAllowedBy(player)!;
  const nameOf = (action: Action): string => offeredWords(protocol, world, action).imperative;
  const { weak } = player.task()!.challenge;
  const { task } = weak;
  const typed = taskCommands(weak, world);

  function choicesAt(node: Node): readonly ListedMove[] {
    const { power, resume, network, others } = nodeActionsOf(player.run(), world, node, false);
    // In the menu, a command of the task's own has to be typed.
    const takesCommands =
      isActive(node) &&
      (node.kind === 'client' ||
        others.some(({ key, action }) => action.kind === 'command' && (key === 'request' || allows(action))));
    const actions = [
      ...[power, ...(resume ? [resume] : []), network, ...others].map(({ action }) => action),
      ...typed.filter((action) => takesCommands && 'node' in action && action.node === node.id),
    ].filter((action) => allows(action) && player.accepts(action));
    const named = actions.map((action): readonly [string, Action] => [
      action === network.action ? `${network.label} ${node.id}` : nameOf(action),
      action,
    ]);
    return [...new Map(named)].map(([name, action]) => ({ label: name, name, actions: [action] }));
  }

  return world.nodes
    .map((node): NodeChoices => ({
      node: node.id,
      up: node.up,
      arrivals: world.inFlight
        .filter(({ to }) => to === node.id)
        .map((message) => ({
          id: message.id,
          says: messageInWords(protocol.viewModel.messageDisplay(message, world)),
          choices: offersFor({ player, world, allows }, message).main.map(({ label, actions }) => ({
            ...{ label, actions },
            name: nameOf(actions.at(-1)!),
          })),
        }))
        .filter(({ choices }) => choices.length > 0),
      choices: choicesAt(node),
      hasMore: MENU_MOVES.some(
        (move) => allows(move) && taskAllows(task, protocol, { ...move, node: node.id }),
      ),
    }))
    .filter(({ arrivals, choices, hasMore }) => arrivals.length + choices.length > 0 || hasMore);
}
