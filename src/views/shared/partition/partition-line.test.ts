import { expect, it } from 'vitest';
import { circlePoints, type Point } from '../drawing/geometry.ts';
import { fractionUntil } from '../drawing/path.ts';
import { partitionLinesBetween } from './partition-line.ts';
import { straightPartitionLine } from './straight-line.ts';

const RING = [...'ABCDE'];
const middle = { x: 300, y: 300 };
const onRing = new Map(
  circlePoints({ at: middle, radius: 200 }, 5).map((at, i) => [RING[i]!, { at, radius: 20 }]),
);
const partitionedFigure = { width: 600, height: 600, ring: RING, center: middle, places: onRing };

it.each(['AB CDE', 'A BCDE', 'AB C DE', 'B D ACE', 'ABCDE'])(
  'draws lines between every two groups of %s',
  (text) => {
    const groups = text.split(' ').map((group) => [...group]);
    const lines = partitionLinesBetween(groups, partitionedFigure, () => 0).map(
      (partitionLine) => partitionLine.middle,
    );
    // Contiguous groups are parted by open lines, and only interleaved ones by closed islands.
    expect(lines.some((line) => line[0] === line.at(-1))).toBe(text === 'B D ACE');
    const isTorn = (a: string, b: string) =>
      fractionUntil([onRing.get(a)!.at, onRing.get(b)!.at], lines) !== undefined;
    for (const [i, a] of RING.entries()) {
      const b = RING.at(i - 1)!;
      expect(isTorn(a, b), `${a} ${b}`).toBe(!groups.some((group) => group.includes(a) && group.includes(b)));
    }
  },
);

it('draws a straight partition line midway through the gap, if there is one', () => {
  const discs = (...points: readonly Point[]) => points.map((at) => ({ at, radius: 10 }));
  const [left, right] = [
    { x: 100, y: 300 },
    { x: 400, y: 300 },
  ];
  const line = straightPartitionLine(discs(left), discs(right), partitionedFigure, '')!.middle;
  expect(line.filter(({ x }) => Math.abs(x - 250) > 0.01)).toEqual([]);
  expect(Math.abs(line[0]!.y - line.at(-1)!.y)).toBeGreaterThan(600);
  expect(straightPartitionLine(discs(left, right), discs(middle), partitionedFigure, '')).toBeUndefined();
});
