import { expect, it } from 'vitest';
import { convexHull, type Point } from '../../shared/drawing/geometry.ts';
import { cutOut } from './cut-out.ts';

const square = (x: number, y: number, side: number) =>
  convexHull([0, side].flatMap((dx) => [0, side].map((dy) => ({ x: x + dx, y: y + dy }))));
/** The shoelace formula, by which a boundary in the opposite direction counts as negative. */
const areaOf = (boundary: readonly Point[]) =>
  boundary.reduce((sum, p, i) => sum + boundary.at(i - 1)!.x * p.y - p.x * boundary.at(i - 1)!.y, 0) / 2;

it.each([
  ['a distant square', [square(200, 0, 20)], 1, 10_000],
  ['a hole', [square(20, 20, 40)], 2, 8400],
  ['a corner', [square(60, 60, 80)], 1, 8400],
  ['two overlapping holes', [square(20, 20, 40), square(40, 40, 40)], 2, 7200],
])('subtracts %s', (_, others, count, area) => {
  const boundaries = cutOut(square(0, 0, 100), others);
  expect(boundaries).toHaveLength(count);
  expect(boundaries.reduce((sum, one) => sum + areaOf(one), 0)).toBeCloseTo(area, -2);
});
