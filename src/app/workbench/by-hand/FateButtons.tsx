/** Delivers or drops several messages as one move. */
import type { ReactElement } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { usePlayer } from '../hooks.ts';
import { actionsOn, type MessageFate, type WaitingGroup } from './waiting-messages.ts';

const LABELS = { deliver: ['Deliver', 'Deliver all'], drop: ['Drop', 'Drop all'] } as const;

interface FateButtonsProps {
  readonly player: Player;
  /** By default, all that are waiting. */
  readonly group?: WaitingGroup;
}

export function FateButtons({ player, group }: FateButtonsProps): ReactElement {
  const { playing } = usePlayer(player, Infinity);
  const actionsFor = (fate: MessageFate): ReturnType<typeof actionsOn> => {
    const { world } = player.moment();
    return actionsOn(world, group?.messages ?? world.inFlight, fate);
  };
  const move = (fate: MessageFate): void => {
    // The last move may still be being drawn, and its messages count too.
    player.finish();
    const actions = actionsFor(fate);
    if (actions.length > 0) player.act(...actions);
  };
  const button = (fate: MessageFate): ReactElement => (
    <Button
      size={group ? 'small' : 'medium'}
      variant={group && fate === 'drop' ? 'quiet' : 'default'}
      aria-label={group && `${LABELS[fate][0]} ${group.name}`}
      // A disabled button would lose the focus after the last message.
      aria-disabled={!playing && actionsFor(fate).length === 0}
      onClick={() => move(fate)}
    >
      {LABELS[fate][group ? 0 : 1]}
    </Button>
  );
  return (
    <span className="fate-buttons">
      {button('deliver')}
      {button('drop')}
    </span>
  );
}
