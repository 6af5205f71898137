/** Paths of straight pieces, along which messages travel. Lengths are CSS px. */
import { between, crossing, direction, distance, type Point } from './geometry.ts';

export const lengthOf = (path: readonly Point[]): number =>
  path.reduce((sum, p, i) => sum + distance(p, path[i - 1] ?? p), 0);

/** A place on a path, and the unit vector of the path there. */
export interface Pose {
  readonly at: Point;
  readonly heading: Point;
}

/** The pose at a distance from the start. The first and last pieces are extended as far as needed. */
export function poseAt(path: readonly Point[], gone: number): Pose {
  let [i, left] = [1, gone];
  while (i < path.length - 1 && left > distance(path[i - 1]!, path[i]!))
    left -= distance(path[i - 1]!, path[i++]!);
  const [a, b] = [path[i - 1]!, path[i] ?? path[0]!];
  return { at: between(a, b, left / (distance(a, b) || 1)), heading: direction(a, b) };
}

/** The part of a path between two distances from its start. */
export function subpath(path: readonly Point[], from: number, to: number): readonly Point[] {
  let gone = 0;
  const corners = path.filter((p, i) => {
    gone += distance(p, path[i - 1] ?? p);
    return gone > from && gone < to && i > 0 && i < path.length - 1;
  });
  return [poseAt(path, from).at, ...corners, poseAt(path, to).at];
}

/** Offsets a path to the right of its direction. */
export function offsetPath(path: readonly Point[], lane: number): readonly Point[] {
  return path.map((p, i) => {
    const way = direction(path[i - 1] ?? p, path[i + 1] ?? p);
    return { x: p.x - way.y * lane, y: p.y + way.x * lane };
  });
}

/** The fraction of a path before it first crosses one of the lines; undefined if it crosses none. */
export function fractionUntil(
  points: readonly Point[],
  lines: readonly (readonly Point[])[],
): number | undefined {
  const whole = lengthOf(points);
  let gone = 0;
  for (const [i, p] of points.entries()) {
    const q = points[i + 1];
    if (!q) break;
    let first: number | undefined;
    for (const line of lines) {
      for (const [k, c] of line.entries()) {
        const d = line[k + 1];
        const at = d && crossing(p, q, c, d);
        if (at !== undefined && (first === undefined || at < first)) first = at;
      }
    }
    if (first !== undefined) return whole === 0 ? 0 : (gone + first * distance(p, q)) / whole;
    gone += distance(p, q);
  }
  return undefined;
}
