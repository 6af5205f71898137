/** Links as shapes. */
import { type NodeId, slownessOf, type World } from '../../../engine/world.ts';
import { type Disc, distanceToSegment, type Point } from '../../shared/drawing/geometry.ts';
import { cutBetween } from '../../shared/partition/cuts.ts';
import type { NetworkLayout } from './layout.ts';
import { fractionUntil } from '../../shared/drawing/path.ts';
import { areLinked, obstaclesOf, pathBetween } from './route.ts';
import type { PartitionLine } from '../../shared/partition/partition-line.ts';

/** A link. Its state shows cuts that no partition line already shows. */
export interface LinkShape {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly a: Point;
  readonly b: Point;
  /** The path, which bends only to avoid other nodes. */
  readonly path: readonly Point[];
  readonly state: 'open' | 'down' | 'slow' | 'cut' | 'cut-there' | 'cut-back';
}

function runsOver(a: Point, b: Point, discs: readonly Disc[]): boolean {
  return discs.some((disc) => distanceToSegment(disc.at, a, b) < disc.radius);
}

/** The links to draw: those within the ring or between adjacent rows, and any that are cut, are slow or carry a message. */
export function linksOf(
  world: World,
  layout: NetworkLayout,
  groups: readonly (readonly NodeId[])[],
  partitionLines: readonly PartitionLine[],
): readonly LinkShape[] {
  const lines = partitionLines.map((partitionLine) => partitionLine.middle);
  const ends = [...layout.places.keys()];
  const groupOf = (id: NodeId) => groups.findIndex((group) => group.includes(id));
  const isUsed = (a: NodeId, b: NodeId): boolean =>
    world.inFlight.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  return ends.flatMap((a, i) =>
    ends.slice(i + 1).flatMap((b): LinkShape[] => {
      const cut = cutBetween(world, a, b);
      const onRing = areLinked(layout, a, b);
      const slowness = Math.max(slownessOf(world, a, b), slownessOf(world, b, a));
      const isIdle = (): boolean => cut === 'none' && slowness === 0 && !isUsed(a, b);
      if (onRing ? cut === 'both' && groupOf(a) !== groupOf(b) : isIdle()) return [];
      const path = pathBetween(layout, a, b);
      const [start, end] = [path[0], path[path.length - 1]];
      const down = [a, b].some((id) => world.nodes[world.setup.cluster.index.get(id) ?? -1]?.up === false);
      if (!start || !end) return [];
      // The partition line already shows this cut.
      if (cut === 'both' && fractionUntil([start, end], lines) !== undefined) return [];
      // The break mark needs a straight link, so omit one that would cross a node.
      if (cut !== 'none' && !onRing && runsOver(start, end, obstaclesOf(layout, a, b))) return [];
      const states = {
        both: 'cut',
        there: 'cut-there',
        back: 'cut-back',
        none: slowness > 0 ? 'slow' : down ? 'down' : 'open',
      } as const;
      return [
        {
          key: `${a} ${b}`,
          from: a,
          to: b,
          a: start,
          b: end,
          path: cut === 'none' ? path : [start, end],
          state: states[cut],
        },
      ];
    }),
  );
}
