/** Connects the sequence diagram to a player. */
import { type ReactElement, useMemo } from 'react';
import type { NodeId } from '../../engine/world.ts';
import type { Player } from '../../playback/player/player.ts';
import { useMarks } from '../../views/shared/subject/marks.ts';
import type { Pickable } from '../../views/shared/input/network-input.ts';
import type { Selection } from '../../views/shared/input/selection.ts';
import { SequenceView, type SequenceViewProps } from '../../views/figures/space-time/sequence/View.tsx';
import { useFeaturedSpan } from './featured-span.ts';
import { usePlayer } from './hooks.ts';

export interface SequenceFigureProps extends Pick<
  SequenceViewProps,
  'excerpt' | 'duration' | 'onPartition' | 'onHeal'
> {
  readonly player: Player;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly pickable?: Pickable | undefined;
  readonly viewpoint?: NodeId | undefined;
  /** Has no effect: the diagram adapts to its container. */
  readonly isPresented?: boolean | undefined;
}

export function SequenceFigure({ player, isPresented: _, ...rest }: SequenceFigureProps): ReactElement {
  const { runs, current, moment } = usePlayer(player);
  const lesson = useMarks();
  const featured = useFeaturedSpan(player);
  const { index } = moment;
  const step = featured?.run === current ? featured.span : undefined;
  // Each event of a featured span is a stop.
  const marks = useMemo(
    () =>
      step
        ? {
            ...lesson,
            step,
            stop: { from: index - 1, to: index },
            ...(step.subject?.at === index && { subject: step.subject }),
          }
        : lesson,
    [lesson, step, index],
  );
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
