/** Finds a free place for a label, in any figure. All lengths are px. */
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

/** A place that a label could take. */
export interface Candidate extends Footprint {
  /** How much worse it is than the ideal place. Each px that it is moved adds 1. */
  readonly cost?: number;
}

/** One way to place a label. Its candidates may carry whatever the caller needs to draw them. */
export interface PlacementAttempt<C extends Candidate> {
  /** The cheapest first. */
  readonly candidates: Iterable<C>;
  /** How far a candidate may move to a free place inside the frame. Without it, it stays as it is. */
  readonly reach?: number;
  /** Obstacles for this attempt only. */
  readonly avoided?: readonly Footprint[];
  /** What a free place costs in addition; `Infinity` rules it out. */
  readonly penalty?: (box: Footprint) => number;
}

/** A figure, and what must stay uncovered in it so far. */
export interface Room {
  readonly frame: Size;
  readonly taken: Footprint[];
  /** A further condition, which may be slow, because only the best place so far is tested. */
  readonly allows?: (box: Footprint) => boolean;
}

/** Takes the cheapest free place of the first attempt that has one. */
export function place<C extends Candidate>(
  { frame, taken, allows }: Room,
  attempts: readonly PlacementAttempt<C>[],
): C | undefined {
  for (const { candidates, reach, avoided, penalty } of attempts) {
    const obstacles = avoided ? [...taken, ...avoided] : taken;
    let best: C | undefined;
    let least = Infinity;
    for (const candidate of candidates) {
      const { x, y, cost = 0 } = candidate;
      if (cost >= least) break;
      const by = reach
        ? nearestFree(candidate, obstacles, frame, Math.min(reach, least - cost))
        : !obstacles.some((other) => overlaps(candidate, other)) && { x: 0, y: 0 };
      if (!by) continue;
      const box = { ...candidate, x: x + by.x, y: y + by.y };
      const total = cost + Math.hypot(by.x, by.y) + (penalty?.(box) ?? 0);
      if (total < least && allows?.(box) !== false) [best, least] = [box, total];
    }
    if (!best) continue;
    taken.push(best);
    return best;
  }
  return undefined;
}
