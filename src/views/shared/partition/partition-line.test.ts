import { expect, it } from 'vitest';
import { circlePoints, distance, type Point, sideOf } from '../drawing/geometry.ts';
import { fractionUntil } from '../drawing/path.ts';
import { island, partitionLinesBetween } from './partition-line.ts';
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

/** The points of each outline in a path. */
const outlinesOf = (path: string): readonly (readonly Point[])[] =>
  path
    .split('M')
    .slice(1)
    .map((part) =>
      [...part.matchAll(/([-\d.]+),([-\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) })),
    );

const outside = (path: string): readonly Point[] =>
  outlinesOf(path)
    .flat()
    .filter(({ x, y }) => Math.min(x, y, 600 - x, 600 - y) < 0);

it.each(['AB CDE', 'A BCDE', 'AB C DE'])('ends the lines between %s inside the figure', (text) => {
  const groups = text.split(' ').map((group) => [...group]);
  const lines = partitionLinesBetween(groups, partitionedFigure, () => 0);
  expect(lines.length).toBeGreaterThan(0);
  for (const { fiber } of lines) {
    expect(outlinesOf(fiber)[0]!.length).toBeGreaterThan(50);
    expect(outside(fiber)).toEqual([]);
  }
});

it('narrows between two cards, so that it stays in sight', () => {
  const card = { width: 120, height: 90 };
  const places = new Map([235, 365].map((x, i) => [RING[i]!, { at: { x, y: 300 }, radius: 45, card }]));
  const line = [-24, 624].map((y) => ({ x: 300, y }));
  const figure = { ...partitionedFigure, places, dividers: () => ({ lines: [line], islands: [] }) };
  const [points] = outlinesOf(partitionLinesBetween([['A'], ['B']], figure, () => 0)[0]!.hole);
  const reach = (from: number, to: number): number =>
    Math.max(...points!.filter(({ y }) => y > from && y < to).map(({ x }) => Math.abs(x - 300)));
  expect(reach(255, 345)).toBeLessThan(5);
  expect(reach(100, 200)).toBeGreaterThan(6);
});

it.each([300, 540])(
  'draws an island around a node and its log at y = %i without a knot, and inside the figure',
  (y) => {
    const node = { at: { x: 200, y }, radius: 46, holdings: { x: 350, y, width: 190, height: 60 } };
    const {
      hole,
      fiber,
      middle: around,
    } = island(['A'], { ...partitionedFigure, places: new Map([['A', node]]) });
    expect(outside(fiber)).toEqual([]);
    expect(Math.min(...around.map((p) => distance(p, node.at)))).toBeGreaterThan(node.radius);
    const sides = outlinesOf(hole).flatMap((ring) => ring.map((p, i) => [ring.at(i - 1)!, p] as const));
    const knots = sides.filter(([a, b]) =>
      sides.some(([p, q]) => sideOf(p, a, b) * sideOf(q, a, b) < 0 && sideOf(a, p, q) * sideOf(b, p, q) < 0),
    );
    expect(knots).toEqual([]);
  },
);
