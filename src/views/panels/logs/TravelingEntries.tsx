/** While the large logs play, each entry in flight moves along its column from its sender's row to its receiver's. */
import { type ReactElement, useMemo, useRef } from 'react';
import type { ViewModel } from '../../../engine/view-model.ts';
import { type Message, type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { keyframesAlong } from '../../shared/arrows/MessageToken.tsx';
import { useVirtualAnimation } from '../../shared/motion/motion.ts';
import { type CellShape, cellShapeOf } from '../../shared/value/cell-shape.ts';
import { Cell } from '../../shared/value/Cell.tsx';
import { type Columns, sum } from './columns.ts';
import type { RowHeights } from './row-heights.ts';

interface EntryProps {
  readonly cell: CellShape;
  readonly message: Message;
  /** The middle of its column and of the two rows, in px. */
  readonly x: number;
  readonly from: number;
  readonly to: number;
  readonly playhead: Playhead;
}

function TravelingEntry({ cell, message, x, from, to, playhead }: EntryProps): ReactElement {
  const ref = useRef<HTMLSpanElement>(null);
  const keyframes = useMemo(
    () =>
      keyframesAlong(
        [from, to].map((y) => ({ x, y })),
        false,
      ),
    [x, from, to],
  );
  useVirtualAnimation(ref, keyframes, message.sentAt, message.endsAt, playhead);
  return <Cell ref={ref} cell={cell} />;
}

interface Props {
  readonly world: World;
  readonly viewModel: ViewModel;
  /** In the order of their rows. */
  readonly ids: readonly NodeId[];
  readonly heights: RowHeights;
  readonly columns: Columns;
  readonly playhead: Playhead;
}

export function TravelingEntries({ world, viewModel, ids, heights, columns, playhead }: Props): ReactElement {
  const { names, first, widths } = columns;
  const fontSize = heights.isTall ? 17 : 13;
  const entries = world.inFlight.flatMap((message) => {
    const [from, to] = [message.from, message.to].map((id) => heights.rows[ids.indexOf(id)]);
    // Rows are adjacent, so an entry that ended on the way would seem to land in another log.
    if (!from || !to || from === to || message.lost !== '' || !nodeOf(world, message.to).up) return [];
    return (viewModel.messageDisplay(message, world).cells ?? []).flatMap((cell) => {
      const column = (cell.index ?? 0) - first;
      const room = widths[column];
      return room === undefined ? (
        []
      ) : (
        <TravelingEntry
          key={`${message.id} ${column}`}
          {...{ message, playhead }}
          cell={cellShapeOf(cell, { fontSize, room, firstEpoch: viewModel.firstEpoch })}
          x={names + sum(widths.slice(0, column)) + room / 2}
          from={from.top + from.height / 2}
          to={to.top + to.height / 2}
        />
      );
    });
  });
  return (
    <div className="logs-traveling" aria-hidden="true">
      {entries}
    </div>
  );
}
