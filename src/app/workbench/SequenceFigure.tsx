/** Connects the sequence diagram to a player. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../engine/world.ts';
import type { Player } from '../../player/player.ts';
import { useMarks } from '../../views/marks.ts';
import type { Pickable } from '../../views/network-input.ts';
import type { Selection } from '../../views/selection.ts';
import { SequenceView } from '../../views/space-time/sequence/View.tsx';
import { usePlayer } from './hooks.ts';

export interface SequenceFigureProps {
  readonly player: Player;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly pickable?: Pickable | undefined;
  readonly viewpoint?: NodeId | undefined;
  readonly isPresented?: boolean | undefined;
}

export function SequenceFigure({ player, isPresented: _, ...rest }: SequenceFigureProps): ReactElement {
  const { runs, current, moment } = usePlayer(player);
  const marks = useMarks();
  return (
    <SequenceView
      {...rest}
      protocol={player.protocol}
      branch={runs[current]!.branch}
      moment={moment}
      playhead={player.head}
      marks={marks}
      onAct={(action) => player.act(action)}
    />
  );
}
