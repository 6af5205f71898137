/** The places on an arrow for its label, and what each would hide. Lengths are in px. */
import { clamp } from '../../ui/clamp.ts';
import type { Point } from '../drawing/geometry.ts';
import { lengthOf, poseAt } from '../drawing/path.ts';
import type { Size } from '../drawing/size.ts';
import { type PlacementAttempt, type Candidate, type Footprint, overlaps } from './placement.ts';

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

const POSITIONS = [0, 1, -1]
  .flatMap((side) =>
    STATIONS.map((station, rank) => ({
      side,
      station,
      cost: rank * COSTS.station + Math.abs(side) * COSTS.beside,
    })),
  )
  .sort((a, b) => a.cost - b.cost);

interface PathLabel extends Size {
  readonly path: Path;
}

function* candidatesOf<L extends PathLabel>(labels: readonly L[], frame: Size): Generator<L & Candidate> {
  for (const { side, station, cost } of POSITIONS)
    for (const label of labels) {
      const { path, width, height } = label;
      const { at, heading } = poseAt(path, station * lengthOf(path));
      if (at.x < 0 || width > frame.width) continue;
      const isSteep = Math.abs(heading.y) * width > Math.abs(heading.x) * height * 2;
      const x = at.x - (isSteep ? side * Math.sign(heading.y) * (width / 2 - 1) : 0);
      const y = at.y + (isSteep ? 0 : side * Math.sign(heading.x) * (height / 2 - 1));
      yield {
        x: Math.round(clamp(x, width / 2, frame.width - width / 2)),
        y: Math.round(clamp(y, height / 2, frame.height - height / 2)),
        cost,
        ...label,
      };
    }
}

/** An attempt to put one of `labels` on its path, or against it. It avoids the `others`, which say something else, and all ends. */
export function onPaths<L extends PathLabel>(
  labels: readonly L[],
  others: readonly Path[],
  frame: Size,
): Required<Pick<PlacementAttempt<L & Candidate>, 'candidates' | 'penalty'>> {
  const ends = [
    ...labels.flatMap(({ path }) => [path[0]!, path.at(-1)!]),
    ...others.map((path) => path.at(-1)!),
  ].map(({ x, y }) => ({ x, y, width: END, height: END }));
  return {
    candidates: candidatesOf(labels, frame),
    penalty: (box) =>
      others.reduce(
        (sum, path) => (crosses(box, path) ? sum + COSTS.line : sum),
        ends.some((end) => overlaps(box, end)) ? COSTS.end : 0,
      ),
  };
}
