/** In the menu of a traitor or its message, the lie that the lesson invites. */
import type { ReactElement } from 'react';
import type { Action } from '../../engine/action.ts';
import { isLie } from '../../playback/player/invited-move.ts';
import type { Player } from '../../playback/player/player.ts';
import { offeredWords } from '../../views/narration/action.ts';
import type { Selection } from '../../views/shared/input/selection.ts';
import { Button } from '../../views/ui/Button.tsx';
import { moveOn } from './press.ts';

interface InvitedChoiceProps {
  readonly player: Player;
  readonly selection: Selection;
  readonly act: (action: Action) => void;
}

export function InvitedChoice({ player, selection, act }: InvitedChoiceProps): ReactElement | null {
  const invitation = player.invitation();
  const move = invitation && moveOn(invitation, selection);
  return move && isLie(move) ? (
    <Button className="invited-choice" onClick={() => act(move)}>
      {invitation.sentence || offeredWords(player.protocol, player.moment().world, move).imperative}
    </Button>
  ) : null;
}
