import { expect, it } from 'vitest';
import { betweenRows } from './between-rows.ts';
import type { NodePlace } from './layout.ts';

const rows = [['L'], ['A', 'B', 'C'], ['X']];
const PLACES = { L: [200, 50], A: [100, 150], B: [200, 150], C: [300, 150], X: [200, 250] };
const places = new Map(
  Object.entries(PLACES).map(([id, [x, y]]) => [id, { at: { x, y }, radius: 20 } as NodePlace]),
);
const { areNeighbors, path, dividers } = betweenRows(rows, { width: 400, height: 300, places });
const parted = (...groups: readonly string[]) => dividers(groups.map((group) => [...group]));

it('links adjacent rows only, from edge to edge', () => {
  expect(['L', 'B', 'X', '?'].map((id) => areNeighbors('A', id))).toEqual([true, false, true, false]);
  expect(areNeighbors('L', 'X')).toBe(false);
  expect(path('L', 'B')).toEqual([
    { x: 200, y: 72 },
    { x: 200, y: 128 },
  ]);
});

it('parts whole rows with a level line between them', () => {
  expect(parted('ABCX', 'L').lines.map((line) => line.map(({ y }) => y))).toEqual([[100, 100, 100]]);
  expect(parted('LABC', 'X').lines[0]![0]!.y).toBe(200);
});

it('parts a row midway between two nodes, and passes the others on the correct side', () => {
  const { lines, islands } = parted('BCX', 'LA');
  expect([lines.length, islands]).toEqual([1, []]);
  expect(lines[0]!.slice(1, -1).map(({ x }) => x)).toEqual([254, 254, 150, 150, 146, 146]);
});

it('outlines the smaller group where no line can separate it', () => {
  expect(parted('AC', 'LBX')).toEqual({ lines: [], islands: [['A'], ['C']] });
});
