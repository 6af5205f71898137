/** While the large logs play, each entry in flight moves along its column from its sender's row to its receiver's. */
import type { ReactElement } from 'react';
import type { ViewModel } from '../../../engine/view-model.ts';
import { type Message, type NodeId, nodeOf } from '../../../engine/world.ts';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { endOf } from '../../../simulator/timeline/messages.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import { cellShapeOf } from '../../shared/value/cell-shape.ts';
import { TravelingCell } from '../../shared/value/TravelingCell.tsx';
import { type Columns, sum } from './columns.ts';
import type { RowHeights } from './row-heights.ts';

/** How many events ahead a message's end is looked for. */
const AHEAD = 60;

/** Whether it gets through, as far as the run is known. */
function arrives({ id, lost, to }: Message, { moments }: Branch, { index, world }: Moment): boolean {
  const end = moments.slice(index + 1, index + AHEAD).find((one) => one.message?.id === id && endOf(one));
  return end ? endOf(end) === 'delivered' : lost === '' && nodeOf(world, to).up;
}

interface Props {
  readonly branch: Branch;
  readonly moment: Moment;
  readonly viewModel: ViewModel;
  /** In the order of their rows. */
  readonly ids: readonly NodeId[];
  readonly heights: RowHeights;
  readonly columns: Columns;
  readonly playhead: Playhead;
}

export function TravelingEntries(props: Props): ReactElement {
  const { branch, moment, viewModel, ids, heights, columns, playhead } = props;
  const { world } = moment;
  const { names, first, widths } = columns;
  const fontSize = heights.isTall ? 17 : 13;
  const entries = world.inFlight.flatMap((message) => {
    const [from, to] = [message.from, message.to].map((id) => heights.rows[ids.indexOf(id)]);
    // Rows are adjacent, so an entry that ended on the way would seem to land in another log.
    if (!from || !to || from === to || !arrives(message, branch, moment)) return [];
    // It ends at the row's edge, because one that waited in its place would look stored.
    const edge = to.top + (to.top < from.top ? to.height : 0);
    return (viewModel.messageDisplay(message, world).cells ?? []).flatMap((cell) => {
      const column = (cell.index ?? 0) - first;
      const room = widths[column];
      if (room === undefined) return [];
      const x = names + sum(widths.slice(0, column)) + room / 2;
      return (
        <TravelingCell
          key={`${message.id} ${column}`}
          {...{ message, playhead }}
          cell={cellShapeOf(cell, { fontSize, room, firstEpoch: viewModel.firstEpoch })}
          from={{ x, y: from.top + from.height / 2 }}
          to={{ x, y: edge }}
        />
      );
    });
  });
  return <>{entries}</>;
}
