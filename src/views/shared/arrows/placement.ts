/** Finds the nearest free place for a label. All lengths are px. */
import type { Point } from '../drawing/geometry.ts';
import type { Size } from '../drawing/size.ts';

/** A rectangle, given by its center. */
export interface Footprint extends Point, Size {}

export const overlaps = (a: Footprint, b: Footprint): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

const GAP = 2;

/** The offsets along one axis at which a box stays put, or touches an obstacle or an edge. The best place is among them. */
function offsets(
  box: Footprint,
  taken: readonly Footprint[],
  frame: Size,
  axis: 'x' | 'y',
): readonly number[] {
  const side = axis === 'x' ? 'width' : 'height';
  const half = box[side] / 2 + GAP;
  const touching = taken.flatMap((other) => [
    Math.floor(other[axis] - other[side] / 2 - half),
    Math.ceil(other[axis] + other[side] / 2 + half),
  ]);
  return [...new Set([box[axis], half, frame[side] - half, ...touching])]
    .filter((at) => at >= half && at <= frame[side] - half)
    .map((at) => at - box[axis])
    .sort((a, b) => Math.abs(a) - Math.abs(b));
}

/** The shortest move, of less than `reach`, after which a box is inside the frame and covers nothing. */
export function nearestFree(
  box: Footprint,
  obstacles: readonly Footprint[],
  frame: Size,
  reach = Infinity,
): Point | undefined {
  const taken = obstacles.filter(
    ({ x, y, width, height }) =>
      Math.abs(x - box.x) < (width + box.width) / 2 + reach &&
      Math.abs(y - box.y) < (height + box.height) / 2 + reach,
  );
  const ys = offsets(box, taken, frame, 'y');
  let best: Point | undefined;
  let limit = reach;
  for (const x of offsets(box, taken, frame, 'x')) {
    if (Math.abs(x) >= limit) break;
    const column = taken.filter((other) => Math.abs(box.x + x - other.x) < (box.width + other.width) / 2);
    for (const y of ys) {
      if (Math.hypot(x, y) >= limit) break;
      if (column.some((other) => Math.abs(box.y + y - other.y) < (box.height + other.height) / 2)) continue;
      best = { x, y };
      limit = Math.hypot(x, y);
    }
  }
  return best;
}
