/** The line under the lab's figure while the run is by hand, which names a move that can be made now. */
import type { ReactElement } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { nodeMovesOf } from '../workbench/by-hand/node-moves.ts';
import { pressVerb } from '../workbench/fault-hints.ts';
import { usePlayer } from '../workbench/hooks.ts';

export function HandHint({ player }: { readonly player: Player }): ReactElement {
  const { world } = usePlayer(player, Infinity).moment;
  if (world.inFlight.length > 0)
    return (
      <p>Choose a message to deliver it, or a node to act on it. To drop one, open its row in the list.</p>
    );
  const [move] = nodeMovesOf(
    player.run(),
    world,
    (action) => (action.kind === 'command' || action.kind === 'fire') && player.accepts(action),
  );
  const example = move ? `, such as ${[...move.actions.keys()][0]} for “${move.label}”` : '';
  return <p>{`No message is waiting. ${pressVerb()} a node to act on it${example}.`}</p>;
}
