/** The sentence below a figure, which narrates the current event. */
import type { ReactElement } from 'react';
import type { RunEvent } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Player } from '../../../playback/player/player.ts';
import { usePlayer } from './hooks.ts';
import { useNarration } from './useNarration.ts';

interface SentenceProps {
  readonly player: Player;
  readonly viewpoint: NodeId | undefined;
  readonly isHidden: boolean | undefined;
  readonly waitsForPause: boolean | undefined;
}

/** Whether the viewpoint node cannot observe this event. */
function isElsewhere({ action, message, fired }: RunEvent, viewpoint: NodeId): boolean {
  switch (action.kind) {
    case 'again':
    case 'given':
    case 'hold':
    case 'network':
    case 'switch':
    case 'wait':
      return false;
    case 'deliver':
      return message?.to !== viewpoint;
    case 'clock':
    case 'command':
    case 'crash':
    case 'disk':
    case 'pause':
    case 'resume':
    case 'fire':
    case 'forge':
    case 'restart':
    case 'turn':
      return action.node !== viewpoint;
    default:
      return fired.every(({ node }) => node !== viewpoint);
  }
}

export function Sentence(props: SentenceProps): ReactElement {
  const { player, viewpoint, isHidden, waitsForPause } = props;
  const throttleMs = waitsForPause ? Infinity : 0;
  const { event } = usePlayer(player, throttleMs);
  const narration = useNarration(player, throttleMs);
  return (
    <p className="figure-sentence" data-testid="sentence" hidden={isHidden}>
      {viewpoint !== undefined && event && isElsewhere(event, viewpoint)
        ? `${viewpoint} cannot observe this event.`
        : (narration?.happened ?? 'Nothing has happened yet.')}
    </p>
  );
}
