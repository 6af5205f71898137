/** Finds the parts of quorum outlines that show that a nearby node is not a member. */
import { between, type Disc, distance, type Point } from '../../shared/drawing/geometry.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';

/** The distance between the points at which an outline is sampled, in px. */
const SPACING = 6;
/** A node whose center is this many radii from an outline is clearly outside it, even if the outline has a gap. */
const CLEARLY_OUTSIDE = 3;

/** Evenly spaced points on closed paths of straight pieces. `getPointAtLength` would take several ms for them. */
export function pointsAlong(paths: string, spacing: number): readonly Point[] {
  const points: Point[] = [];
  let gone = 0;
  for (const path of paths.split('M').slice(1)) {
    const corners = [...path.matchAll(/([-\d.]+),([-\d.]+)/g)].map(([, x, y]) => ({
      x: Number(x),
      y: Number(y),
    }));
    for (const [i, a] of corners.entries()) {
      const b = corners[(i + 1) % corners.length]!;
      const length = distance(a, b);
      while (points.length * spacing < gone + length)
        points.push(between(a, b, (points.length * spacing - gone) / length));
      gone += length;
    }
  }
  return points;
}

/** For each node just outside an outline, a box around the outline's nearest point. */
export function bordersOf<Node extends Disc>(
  path: string,
  nodes: readonly Node[],
  isInside: (node: Node) => boolean,
): readonly Footprint[] {
  const points = pointsAlong(path, SPACING);
  return nodes.flatMap((node) => {
    const { at, radius } = node;
    const [nearest] = points
      .filter((point) => distance(point, at) < CLEARLY_OUTSIDE * radius)
      .sort((a, b) => distance(a, at) - distance(b, at));
    return nearest && !isInside(node)
      ? [{ x: Math.round(nearest.x), y: Math.round(nearest.y), width: radius, height: radius }]
      : [];
  });
}
