/** Links and partition lines for the row layout. */
import type { NodeId } from '../../../engine/world.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import type { InRows, NetworkLayout, NodePlace } from './layout.ts';
import { OVERSHOOT } from '../../shared/partition/partition-line.ts';

/** Names row by row, or group by group. */
type Rows = readonly (readonly NodeId[])[];
type Area = Pick<NetworkLayout, 'width' | 'height' | 'places'>;

const toward = (d: number, most: number) => Math.min(most, Math.max(-most, d));

/** The end of a link between adjacent rows. The ends at one node are spread out, so that their arrows are apart. */
function endAt({ at, radius, card }: NodePlace, other: Point): Point {
  const aside = toward((other.x - at.x) * 0.14, card ? card.width * 0.36 : radius * 0.7);
  const depth = card ? radius : Math.sqrt(radius ** 2 - aside ** 2);
  return { x: at.x + aside, y: at.y + Math.sign(other.y - at.y) * (depth + 2) };
}

/**
 * Partition lines for rows: one line between two separable groups, or an outline around each run of
 * interleaved nodes.
 */
function dividers(groups: Rows, rows: Rows, figure: Area): ReturnType<InRows['dividers']> {
  const rowOf = (id: NodeId) => rows.findIndex((row) => row.includes(id));
  const levels = groups.map((group) => group.map(rowOf));
  const [one, two] = levels;
  if (one && two && levels.length === 2) {
    const [upper, lower] = Math.min(...one) < Math.min(...two) ? [one, two] : [two, one];
    const border = Math.min(...lower);
    if (Math.max(...upper) < border) return { lines: [lineAbove(border, rows, figure)], islands: [] };
  }
  const x = (id: NodeId) => figure.places.get(id)?.at.x ?? 0;
  const meanX = (group: readonly NodeId[]) => group.reduce((sum, id) => sum + x(id), 0) / group.length;
  const order = [...groups].sort((a, b) => meanX(a) - meanX(b));
  const lines = order.slice(1).map((_, i) => lineBeside(order.slice(0, i + 1).flat(), rows, figure));
  if (lines.every((line) => line !== undefined)) return { lines, islands: [] };
  const largest = groups.reduce((best, group) => (group.length > best.length ? group : best));
  const runs = groups
    .filter((group) => group !== largest)
    .flatMap((group) => rows.flatMap((row) => runsIn(row, (id) => group.includes(id))));
  return { lines: [], islands: runs };
}

/** The longest stretches of a row for whose nodes the condition holds. */
function runsIn(row: readonly NodeId[], is: (id: NodeId) => boolean): Rows {
  const runs: NodeId[][] = [];
  row.forEach((id, i) => {
    if (!is(id)) return;
    const before = row[i - 1];
    if (before !== undefined && is(before)) runs.at(-1)?.push(id);
    else runs.push([id]);
  });
  return runs;
}

/** Half a node's width in px. */
const halfWidth = (id: NodeId, { places }: Area): number => {
  const place = places.get(id);
  return place ? (place.card ? place.card.width / 2 : place.radius) : 0;
};

/** A line from top to bottom with these nodes at its left and all others at its right; undefined if there is none. */
function lineBeside(left: readonly NodeId[], rows: Rows, figure: Area): readonly Point[] | undefined {
  const line: Point[] = [];
  for (const [i, row] of rows.entries()) {
    // If several remaining rows lie on one side, the line leaves above them instead of winding around each.
    const sides = new Set(
      rows
        .slice(i)
        .flat()
        .map((id) => left.includes(id)),
    );
    if (i > 0 && i < rows.length - 1 && sides.size === 1) {
      const exit = lineAbove(i, rows, figure).at(sides.has(true) ? -1 : 0)!;
      const turn = { x: line.at(-1)!.x + (sides.has(true) ? 24 : -24), y: exit.y };
      return [{ x: line[0]!.x, y: -OVERSHOOT }, ...line, turn, exit];
    }
    const count = row.filter((id) => left.includes(id)).length;
    if (row.slice(0, count).some((id) => !left.includes(id))) return undefined;
    const [before, after] = [row[count - 1], row[count]];
    const a = before === undefined ? undefined : figure.places.get(before);
    const b = after === undefined ? undefined : figure.places.get(after);
    const { at, radius } = (a ?? b)!;
    const rightOf = a && before !== undefined ? a.at.x + halfWidth(before, figure) : undefined;
    const leftOf = b && after !== undefined ? b.at.x - halfWidth(after, figure) : undefined;
    const x =
      rightOf !== undefined && leftOf !== undefined
        ? (rightOf + leftOf) / 2
        : rightOf !== undefined
          ? Math.min(rightOf + 34, (rightOf + figure.width) / 2)
          : Math.max((leftOf ?? 0) - 34, (leftOf ?? 0) / 2);
    line.push({ x, y: at.y - radius - 4 }, { x, y: at.y + radius + 4 });
  }
  const [first, last] = [line[0]!, line.at(-1)!];
  return [{ x: first.x, y: -OVERSHOOT }, ...line, { x: last.x, y: figure.height + OVERSHOOT }];
}

/** A line from left to right above a row. */
function lineAbove(row: number, rows: Rows, figure: Area): readonly Point[] {
  const edge = (id: NodeId | undefined, sign: number) => {
    const place = id === undefined ? undefined : figure.places.get(id);
    return place ? place.at.y + sign * place.radius : 0;
  };
  const y = (edge(rows[row - 1]?.[0], 1) + edge(rows[row]?.[0], -1)) / 2;
  return [
    { x: -OVERSHOOT, y },
    { x: figure.width / 2, y },
    { x: figure.width + OVERSHOOT, y },
  ];
}

/** Creates the path and partition functions for these rows. */
export function betweenRows(rows: Rows, figure: Area): Omit<InRows, 'loops'> {
  const rowOf = new Map(rows.flatMap((row, i) => row.map((id) => [id, i] as const)));
  return {
    areNeighbors: (a, b) => Math.abs((rowOf.get(a) ?? -9) - (rowOf.get(b) ?? 9)) === 1,
    path: (from, to) => {
      const [start, end] = [figure.places.get(from)!, figure.places.get(to)!];
      return [endAt(start, end.at), endAt(end, start.at)];
    },
    dividers: (groups) => dividers(groups, rows, figure),
  };
}
