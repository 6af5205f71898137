/** The lab's space-time diagram, with numbered key events. */
import type { ReactElement } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import { useKeyEvents } from '../../parts/explanation/useKeyEvents.ts';
import { SpaceTimeDiagram } from '../../parts/workbench/SpaceTimeDiagram.tsx';

export function KeyEventDiagram({
  player,
  start,
}: {
  readonly player: Player;
  readonly start: number;
}): ReactElement {
  return <SpaceTimeDiagram player={player} keyEvents={useKeyEvents(player, start)} />;
}
