/** Finds a partition line that one straight drag can follow. */
import type { NodeId } from '../../../engine/world.ts';
import { type Disc, moved, type Point } from '../drawing/geometry.ts';
import type { Size } from '../drawing/size.ts';
import {
  OVERSHOOT,
  type PartitionedFigure,
  type PartitionLine,
  partitionLineIn,
  partitionLinesBetween,
} from './partition-line.ts';

/** How many directions are tried for a straight partition line. */
const DIRECTIONS = 72;

/** The straight partition line that leaves the widest gap between two groups; undefined if every line touches a node. */
export function straightPartitionLine(
  one: readonly Disc[],
  other: readonly Disc[],
  { width, height }: Size,
  seed: string,
): PartitionLine | undefined {
  const [best] = Array.from({ length: DIRECTIONS }, (_, i) => {
    const angle = (2 * Math.PI * i) / DIRECTIONS;
    const normal = { x: Math.cos(angle), y: Math.sin(angle) };
    const along = ({ x, y }: Point): number => (x - width / 2) * normal.x + (y - height / 2) * normal.y;
    const near = Math.max(...one.map(({ at, radius }) => along(at) + radius));
    const far = Math.min(...other.map(({ at, radius }) => along(at) - radius));
    return { normal, gap: far - near, offset: (near + far) / 2 };
  }).sort((a, b) => b.gap - a.gap);
  if (best!.gap < 0) return undefined;
  const { normal, offset } = best!;
  const middle = moved({ x: width / 2, y: height / 2 }, normal, offset);
  const reach = Math.hypot(width, height) / 2 + OVERSHOOT;
  return partitionLineIn(
    { width, height },
    [-reach, reach].map((by) => moved(middle, { x: -normal.y, y: normal.x }, by)),
    seed,
  );
}

/** A straight line between all the nodes, or else between those of the ring. Failing both, the lines bend. */
export function straightestLines(
  groups: readonly (readonly NodeId[])[],
  figure: PartitionedFigure,
): readonly PartitionLine[] {
  const { places, ring } = figure;
  const among = (ids: readonly NodeId[]): typeof groups =>
    groups.map((group) => group.filter((id) => ids.includes(id))).filter(({ length }) => length > 0);
  for (const sides of [among([...places.keys()]), among(ring)]) {
    const [one, other] = sides.map((group) => group.map((id) => places.get(id)!));
    const line = sides.length === 2 && straightPartitionLine(one!, other!, figure, sides.join('|'));
    if (line) return [line];
  }
  return partitionLinesBetween(among(ring), figure, () => 0);
}
