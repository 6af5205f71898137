import { expect, it } from 'vitest';
import { offsetPath, fractionUntil, lengthOf, poseAt, subpath } from './path.ts';

const xy = (x: number, y: number) => ({ x, y });
const corner = [xy(0, 0), xy(10, 0), xy(10, 30)];

it('measures along a path, and extends it at both ends', () => {
  expect(lengthOf(corner)).toBe(40);
  expect([-5, 5, 25, 70].map((gone) => poseAt(corner, gone).at)).toEqual([
    xy(-5, 0),
    xy(5, 0),
    xy(10, 15),
    xy(10, 60),
  ]);
  expect([10, 11].map((gone) => poseAt(corner, gone).heading)).toEqual([xy(1, 0), xy(0, 1)]);
});

it('keeps a corner only in a stretch that goes round it', () => {
  expect(subpath(corner, 5, 25)).toEqual([xy(5, 0), xy(10, 0), xy(10, 15)]);
  expect(subpath(corner, 10, 25)).toEqual([xy(10, 0), xy(10, 15)]);
  expect(subpath(corner, 0, 10)).toEqual([xy(0, 0), xy(10, 0)]);
});

it('offsets to the right of the direction of travel', () => {
  expect(offsetPath(corner, 2)).toMatchObject([xy(0, 2), {}, xy(8, 30)]);
});

it('finds the earliest crossing', () => {
  const across = (y: number) => [xy(5, y), xy(15, y)];
  expect(fractionUntil(corner, [across(24), across(15), across(27)])).toBe(25 / 40);
  expect(fractionUntil(corner, [across(31)])).toBeUndefined();
});
