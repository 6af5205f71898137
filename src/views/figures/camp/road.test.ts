import { expect, it } from 'vitest';
import { part, resample } from './road.ts';

it('resamples a line at even distances, and cuts out a part of it', () => {
  const corner = [
    { x: 0, y: 0 },
    { x: 10, y: 0 },
    { x: 10, y: 30 },
  ];
  expect(resample(corner, 3)).toEqual([
    { x: 0, y: 0 },
    { x: 10, y: 10 },
    { x: 10, y: 30 },
  ]);
  const ends = [0, -1].map((at) => part(corner, 0.1, 0.5).at(at)!);
  expect(ends.flatMap(({ x, y }) => [x, y].map(Math.round))).toEqual([4, 0, 10, 10]);
});
