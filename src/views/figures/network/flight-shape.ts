/** How the ring, and rows of cards, lay out and word their messages. */
import type { ViewModel } from '../../../engine/view-model.ts';
import { fractionUntil } from '../../shared/drawing/path.ts';
import type { PartitionLine } from '../../shared/partition/partition-line.ts';
import { type FlightFigure, lossAt, wordingsIn } from './flights.ts';
import type { NetworkLayout } from './layout.ts';
import { pathBetween } from './route.ts';

/** The last figure, by its partition lines, which belong to one layout. */
const known = new WeakMap<readonly PartitionLine[], FlightFigure>();

export function networkFigure(
  viewModel: ViewModel,
  layout: NetworkLayout,
  partitionLines: readonly PartitionLine[],
): FlightFigure {
  const last = known.get(partitionLines);
  if (last?.viewModel === viewModel) return last;
  const { places, width, height, ring, rows } = layout;
  const lines = partitionLines.map((partitionLine) => partitionLine.middle);
  // Tokens that travel side by side share the figure's width.
  const room = Math.min(170, width / (rows ? 4.2 : Math.max(4.2, ring.length - 1)));
  const figure: FlightFigure = {
    viewModel,
    room,
    allToAllRoom: Math.min(room, (1.15 * Math.sqrt(width * height)) / (ring.length - 1) ** 2),
    hasSeals: layout.sealRows !== undefined,
    allowsDots: true,
    titleRoom: width / 3,
    centerOf: (node) => places.get(node)?.at,
    linkOf: ({ from, to }) =>
      from !== to && places.has(from) && places.has(to) ? pathBetween(layout, from, to) : undefined,
    lossOf(message, link, time) {
      // A partition line around one node may lie between its center and the end of the link.
      const centerToCenter = [places.get(message.from)!.at, ...link, places.get(message.to)!.at];
      return lossAt(message, () => fractionUntil(link, lines) ?? fractionUntil(centerToCenter, lines), time);
    },
    labelsOf: (display) => wordingsIn(display, viewModel, room, layout.cellSize ?? 13),
  };
  known.set(partitionLines, figure);
  return figure;
}
