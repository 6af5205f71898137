/** The words for a move that a lesson hands to the reader. */
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import { listInWords } from '../../engine/words.ts';
import { findInFlight } from '../../engine/world.ts';
import { isLie, targetOf } from '../../playback/player/invited-move.ts';
import type { Player } from '../../playback/player/player.ts';
import { pressVerb } from './fault-hints.ts';
import { jointWords } from '../../views/narration/action.ts';

export interface MoveWords {
  /** Short enough for a button. */
  readonly command: string;
  readonly sentence: string;
  /** The gesture that makes the move. */
  readonly how: string;
}

export function moveWords(player: Player, invitation: Invitation): MoveWords {
  const { protocol } = player;
  const { moves, from } = invitation;
  const { world } = player.run().branch.moments[from]!;
  const words = jointWords(protocol, world, moves);
  const { nodes, messages, groups, heals } = targetOf(invitation);
  const message = findInFlight(world, messages[0] ?? -1);
  const carrier = protocol.viewModel.scenery === 'camp' ? 'messenger' : 'message';
  const target = !message
    ? listInWords(nodes)
    : messages.length > 1
      ? `one of the marked ${carrier}s`
      : `the ${carrier} from ${message.from} to ${message.to}`;
  const how = groups
    ? 'Drag along the dashed line'
    : `${pressVerb()} ${heals ? 'Heal in the picture' : target}`;
  return {
    command: words.button,
    sentence: invitation.sentence || `${words.imperative}.`,
    how: `${how}${isLie(moves[0]!) ? ', and choose the lie' : ''}.`,
  };
}
