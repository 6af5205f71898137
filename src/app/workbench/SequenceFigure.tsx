/** Connects the sequence diagram to a player. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../engine/world.ts';
import type { Player } from '../../player/player.ts';
import type { Pickable } from '../../views/network-input.ts';
import type { Selection } from '../../views/selection.ts';
import { SpaceTimeDiagram } from './SpaceTimeDiagram.tsx';

export interface SequenceFigureProps {
  readonly player: Player;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly pickable?: Pickable | undefined;
  readonly viewpoint?: NodeId | undefined;
  readonly isPresented?: boolean | undefined;
}

export const SequenceFigure = ({ player }: SequenceFigureProps): ReactElement => (
  <SpaceTimeDiagram player={player} />
);
