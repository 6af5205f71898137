/** Finds the place on an arrow at which its label hides the least. Lengths are in px. */
import { clamp } from '../../ui/clamp.ts';
import type { Point } from '../drawing/geometry.ts';
import { lengthOf, poseAt } from '../drawing/path.ts';
import type { Size } from '../drawing/size.ts';
import { type Footprint, overlaps } from './placement.ts';

type Path = readonly Point[];

/** The fractions of the way that are tried, the best first. */
const STATIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];
/** What it costs to leave the middle by one station, to stand beside the line, to cover another line, and to cover an end. */
const COSTS = { station: 0.1, beside: 0.7, line: 1.5, end: 5 };
const END = 12;

export function crosses({ x, y, width, height }: Footprint, path: Path): boolean {
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1]!;
    const dx = path[i]!.x - a.x;
    const dy = path[i]!.y - a.y;
    if (
      Math.abs(2 * (a.x - x) + dx) < width + Math.abs(dx) &&
      Math.abs(2 * (a.y - y) + dy) < height + Math.abs(dy) &&
      2 * Math.abs((a.x - x) * dy - (a.y - y) * dx) < width * Math.abs(dy) + height * Math.abs(dx)
    )
      return true;
  }
  return false;
}

export interface PathRoom {
  readonly frame: Size;
  /** What the label must not cover. */
  readonly taken: readonly Footprint[];
  /** The arrows that say something else, which it avoids if it can. */
  readonly others: readonly Path[];
}

export interface PathLabel extends Footprint {
  /** The index of the path that it is on. */
  readonly on: number;
  /** It hides no other arrow, and no end of its own. */
  readonly isClear: boolean;
}

/** The best place on any of `paths`, or touching one from the side; undefined if there is none. */
export function labelOnPath(
  paths: readonly Path[],
  { width, height }: Size,
  { frame, taken, others }: PathRoom,
): PathLabel | undefined {
  if (width > frame.width) return undefined;
  const ends = [...paths.map((path) => path[0]!), ...[...paths, ...others].map((path) => path.at(-1)!)].map(
    ({ x, y }) => ({ x, y, width: END, height: END }),
  );
  let best: PathLabel | undefined;
  let least = Infinity;
  for (const side of [0, 1, -1])
    for (const [rank, station] of STATIONS.entries())
      for (const [on, path] of paths.entries()) {
        const base = rank * COSTS.station + Math.abs(side) * COSTS.beside;
        if (base >= least) break;
        const { at, heading } = poseAt(path, station * lengthOf(path));
        const isSteep = Math.abs(heading.y) * width > Math.abs(heading.x) * height * 2;
        const x = at.x - (isSteep ? side * Math.sign(heading.y) * (width / 2 - 1) : 0);
        const y = at.y + (isSteep ? 0 : side * Math.sign(heading.x) * (height / 2 - 1));
        if (at.x < 0) continue;
        const box = {
          x: Math.round(clamp(x, width / 2, frame.width - width / 2)),
          y: Math.round(clamp(y, height / 2, frame.height - height / 2)),
          width,
          height,
        };
        if (taken.some((other) => overlaps(box, other))) continue;
        let cost = base + (ends.some((end) => overlaps(box, end)) ? COSTS.end : 0);
        for (const other of others) if (cost < least && crosses(box, other)) cost += COSTS.line;
        if (cost < least) [best, least] = [{ ...box, on, isClear: cost === base }, cost];
      }
  return best;
}
