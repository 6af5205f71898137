import { expect, it } from 'vitest';
import { centroid, convexHull, moved, type Point, pointIn, sideOf, smoothed } from './geometry.ts';

const xy = (x: number, y: number): Point => ({ x, y });

it('moves and averages points, and tells the sides of a line apart', () => {
  expect(moved(xy(1, 2), xy(0.6, -0.8), 5)).toEqual(xy(4, -2));
  expect([centroid([xy(0, 2), xy(4, 8)]), centroid([])]).toEqual([xy(2, 5), xy(0, 0)]);
  expect([xy(2, 5), xy(5, 2), xy(4, 4)].map((p) => Math.sign(sideOf(p, xy(1, 1), xy(3, 3))))).toEqual([
    1, -1, 0,
  ]);
});

it('keeps only the corners in a convex hull', () => {
  const corners = [xy(0, 0), xy(4, 0), xy(4, 4), xy(0, 4)];
  expect(convexHull([xy(2, 2), xy(2, 0), ...corners.toReversed(), xy(0, 1)])).toEqual(corners);
});

it('smooths through every point, and keeps an even line straight', () => {
  const line = [0, 10, 20, 30].map((x) => xy(x, 7));
  const curve = smoothed(line, 5);
  expect(curve.filter((_, i) => i % 2 === 0)).toEqual(line);
  expect(curve[3]).toEqual(xy(15, 7));
  expect(smoothed([xy(0, 0), xy(10, 0), xy(10, 10), xy(0, 10)], 5, true)).toHaveLength(8);
});

it('corrects a pointer position for magnification', () => {
  const element = {
    offsetWidth: 100,
    getBoundingClientRect: () => ({ left: 10, top: 20, width: 200 }),
  } as HTMLElement;
  expect(pointIn(element, { clientX: 50, clientY: 80 })).toEqual(xy(20, 30));
});
