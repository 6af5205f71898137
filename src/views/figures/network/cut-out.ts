/** Subtracts convex polygons from a convex polygon, to within a few px. All are ordered as `convexHull` returns them. */
import { between, distance, type Point, sideOf } from '../../shared/drawing/geometry.ts';

type Polygon = readonly Point[];

/** The distance between the points at which a boundary is tested, in px. */
const SPACING = 2;

const isWithin = (point: Point, polygon: Polygon): boolean =>
  polygon.every((corner, i) => sideOf(point, polygon.at(i - 1)!, corner) >= 0);

/** The stretches of a boundary whose points are kept. */
function stretchesOf(polygon: Polygon, isKept: (point: Point) => boolean): Point[][] {
  const stretches: Point[][] = [[]];
  polygon.forEach((corner, i) => {
    const previous = polygon.at(i - 1)!;
    const steps = Math.ceil(distance(previous, corner) / SPACING);
    for (let step = 0; step < steps; step++) {
      const point = between(previous, corner, step / steps);
      if (isKept(point)) stretches.at(-1)!.push(point);
      else stretches.push([]);
    }
  });
  return stretches.filter(({ length }) => length > 0);
}

/** The closed boundaries of what remains. A hole runs in the opposite direction, so it is not filled. */
export function cutOut(shape: Polygon, others: readonly Polygon[]): readonly Polygon[] {
  const holes = others.filter((other) => other.some((point) => isWithin(point, shape)));
  if (holes.length === 0) return [shape];
  const isFree = (point: Point, own?: Polygon): boolean =>
    holes.every((hole) => hole === own || !isWithin(point, hole));
  const stretches = [
    ...stretchesOf(shape, isFree),
    ...holes.flatMap((hole) =>
      stretchesOf(hole.toReversed(), (point) => isWithin(point, shape) && isFree(point, hole)),
    ),
  ];
  const boundaries: Point[][] = [];
  for (let boundary = stretches.pop(); boundary;) {
    const end = boundary.at(-1)!;
    const gaps = [...stretches, boundary].map(([start]) => distance(end, start!));
    const [next] = stretches.splice(gaps.indexOf(Math.min(...gaps)), 1);
    if (next) boundary.push(...next);
    else {
      boundaries.push(boundary);
      boundary = stretches.pop();
    }
  }
  return boundaries;
}
