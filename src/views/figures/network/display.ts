/** Computes the network figure's shapes from a state, view model and layout. */
import type { ViewModel, Quorum } from '../../../engine/view-model.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { cutBetween, groupsOfRing } from '../../shared/partition/cuts.ts';
import type { TokenShape } from '../../shared/arrows/token-shape.ts';
import { networkFigure } from './flight-shape.ts';
import { flightsOf, type SendingOf } from './flights.ts';
import type { NetworkLayout } from './layout.ts';
import { type LinkShape, linksOf } from './link-shape.ts';
import { type LoopShape, loopsOf } from './loop-shape.ts';
import { nodeShapeOf, type NodeShape } from './node-shape.ts';
import { island, type PartitionLine, partitionLinesBetween } from '../../shared/partition/partition-line.ts';
import { crosses } from '../../shared/arrows/on-path.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';
import { distance } from '../../shared/drawing/geometry.ts';
import { fractionUntil } from '../../shared/drawing/path.ts';

/** All shapes of the network figure. */
export interface NetworkDisplay {
  readonly nodeShapes: readonly NodeShape[];
  readonly flights: readonly TokenShape[];
  readonly links: readonly LinkShape[];
  readonly partitionLines: readonly PartitionLine[];
  readonly loops: readonly LoopShape[];
  /** The partitions of the ring nodes; one group if the network is whole. */
  readonly groups: readonly (readonly NodeId[])[];
}

/** The last partition lines per layout, cached because they rarely change. */
const drawn = new WeakMap<
  NetworkLayout,
  { readonly key: string; readonly partitionLines: readonly PartitionLine[] }
>();

/** The clients that can reach exactly one side of a partition, each with that side. */
type Reach = readonly (readonly [client: NodeId, group: readonly NodeId[]])[];

/** The clients that the partition lines separate from every node of their side. */
function misplaced(
  reach: Reach,
  partitionLines: readonly Pick<PartitionLine, 'middle'>[],
  { places }: NetworkLayout,
): Reach {
  const lines = partitionLines.map(({ middle }) => middle);
  return reach.filter(([client, group]) =>
    group.every((id) => fractionUntil([places.get(client)!.at, places.get(id)!.at], lines) !== undefined),
  );
}

/** The width of a partition line, with its jagged edges, in px. */
const PARTITION_WIDTH = 16;

/** The space below a log is mostly empty, so a partition line may come closer there than above its cells. */
const clearanceOf = (log: Footprint): Footprint => ({
  ...log,
  y: log.y - PARTITION_WIDTH / 8,
  width: log.width + PARTITION_WIDTH / 2,
  height: log.height + 0.75 * PARTITION_WIDTH,
});

/** Whether a partition line runs over a node, a log or a label. Large rings of plain nodes and rows of cards leave it room. */
function lacksRoom({ middle }: PartitionLine, layout: NetworkLayout, labels: readonly Footprint[]): boolean {
  const { places, cellSize, small, rows, dividers } = layout;
  if (cellSize === undefined && (!small || rows || dividers)) return false;
  return (
    [...places.values()].some(
      ({ at, radius, holdings }) =>
        middle.some((point) => distance(point, at) < radius + (cellSize ? PARTITION_WIDTH / 2 : 0)) ||
        (holdings && crosses(clearanceOf(holdings), middle)),
    ) ||
    labels.some((box) =>
      crosses({ ...box, width: box.width + PARTITION_WIDTH, height: box.height + PARTITION_WIDTH }, middle),
    )
  );
}

/** The same layout, in which only the nodes take room. */
function withNodesOnly(layout: NetworkLayout): NetworkLayout {
  const places = [...layout.places].map(([id, { holdings: _, ...place }]) => [id, place] as const);
  return { ...layout, places: new Map(places) };
}

/** The partition lines between the groups. There are none if they have no room. */
function partitionLinesOf(
  groups: readonly (readonly NodeId[])[],
  castaways: readonly NodeId[],
  reach: Reach,
  layout: NetworkLayout,
  labels: readonly Footprint[],
): readonly PartitionLine[] {
  const key = JSON.stringify([groups, castaways, reach, labels]);
  const last = drawn.get(layout);
  if (last?.key === key) return last.partitionLines;
  const sides = new Set(reach.map(([, group]) => group));
  const across = partitionLinesBetween(groups, layout, (middle) =>
    sides.size > 1 ? misplaced(reach, [{ middle }], layout).length : 0,
  );
  // If a line across the figure has no room or would leave the clients on the wrong side, the groups that they cannot reach are encircled.
  const isMisleading = sides.size === 1 && misplaced(reach, across, layout).length > 0;
  const kept =
    [...sides][0] ?? groups.reduce((best, group) => (group.length > best.length ? group : best), []);
  const islands = groups.filter((group) => group !== kept).map((group) => island(group, layout));
  const alone = castaways.map((id) => island([id], layout));
  const choices = [...(isMisleading ? [] : [across]), islands].map((parts) => [...parts, ...alone]);
  const fitting = (room: NetworkLayout): readonly PartitionLine[] | undefined =>
    choices.find((lines) => !lines.some((line) => lacksRoom(line, room, labels)));
  const partitionLines =
    fitting(layout) ?? (layout.isTornBehindSeals ? fitting(withNodesOnly(layout)) : undefined) ?? [];
  drawn.set(layout, { key, partitionLines });
  return partitionLines;
}

/** The seals already show a certificate. One that violates a property is outlined all the same. */
const outlinedIn = ({ sealRows }: NetworkLayout, quorums: readonly Quorum[]): readonly Quorum[] =>
  sealRows ? quorums.filter(({ isCertificate, tone }) => !isCertificate || tone === 'bad') : quorums;

/** The last outlines per layout, cached because a quorum stays outlined for several events. */
const outlined = new WeakMap<
  NetworkLayout,
  { readonly quorums: readonly Quorum[]; readonly loops: readonly LoopShape[] }
>();

function cachedLoops(
  quorums: readonly Quorum[],
  layout: NetworkLayout,
  isPaired: boolean,
): readonly LoopShape[] {
  if (outlined.get(layout)?.quorums !== quorums)
    outlined.set(layout, { quorums, loops: loopsOf(outlinedIn(layout, quorums), layout, isPaired) });
  return outlined.get(layout)!.loops;
}

export function networkDisplay(
  world: World,
  viewModel: ViewModel,
  layout: NetworkLayout,
  quorums: readonly Quorum[],
  isPaired = false,
  sendingOf?: SendingOf,
  labels: readonly Footprint[] = [],
): NetworkDisplay {
  const groups = groupsOfRing(world, layout.ring);
  const castaways = layout.aside.filter((id) =>
    layout.ring.every((other) => cutBetween(world, id, other) === 'both'),
  );
  const reach = layout.aside.flatMap((id): Reach => {
    const sides = groups.filter((group) => group.some((other) => cutBetween(world, id, other) !== 'both'));
    return groups.length > 1 && sides.length === 1 ? [[id, sides[0]!]] : [];
  });
  // A line around one server would also seem to cut off the clients that still reach it, so its links are drawn as broken.
  const isBridged =
    groups.length === 2 &&
    groups.some(({ length }) => length === 1) &&
    layout.aside.length > reach.length + castaways.length;
  const partitionLines = partitionLinesOf(
    isBridged ? [layout.ring] : groups,
    castaways,
    isBridged ? [] : reach,
    layout,
    labels,
  );
  // Links are also drawn as broken if the logs leave no room for a partition line.
  const isCrowded = partitionLines.length === 0;
  const parted = isBridged || isCrowded ? [layout.ring] : groups;
  // No partition line suits clients that are on different sides, so a misplaced one gets a label.
  const elsewhere = new Map(
    misplaced(reach, new Set(reach.map(([, side]) => side)).size > 1 ? partitionLines : [], layout),
  );
  const links = linksOf(world, layout, parted, partitionLines).filter(
    ({ from, to }) => isCrowded || (!castaways.includes(from) && !castaways.includes(to)),
  );
  return {
    nodeShapes: [...layout.ring, ...layout.aside].flatMap((id) => {
      const place = layout.places.get(id);
      const nodeShape =
        place && nodeShapeOf(world, viewModel, id, place, layout, outlinedIn(layout, quorums));
      const side = elsewhere.get(id);
      if (!nodeShape?.up || !nodeShape.aside || groups.length < 2) return nodeShape ?? [];
      const isConnected = layout.ring.every((other) => cutBetween(world, id, other) === 'none');
      return side || isConnected ? { ...nodeShape, role: `reaches ${side?.join(' ') ?? 'all'}` } : nodeShape;
    }),
    flights: flightsOf(world, networkFigure(viewModel, layout, partitionLines), sendingOf),
    links,
    partitionLines,
    loops: cachedLoops(quorums, layout, isPaired),
    groups,
  };
}
