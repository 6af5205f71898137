import { expect, it } from 'vitest';
import { pathThrough } from '../../shared/drawing/geometry.ts';
import { pointsAlong } from './outline-borders.ts';

const square = (left: number): string =>
  pathThrough(
    [
      { x: left, y: 0 },
      { x: left + 4, y: 0 },
      { x: left + 4, y: 4 },
      { x: left, y: 4 },
    ],
    true,
  );

it('samples the closing side too, and carries the spacing over to the next boundary', () => {
  expect(pointsAlong(square(-2) + square(10), 7)).toEqual([
    { x: -2, y: 0 },
    { x: 2, y: 3 },
    { x: -2, y: 2 },
    { x: 14, y: 1 },
    { x: 10, y: 4 },
  ]);
});
