import { expect, it } from 'vitest';
import { boxAt, depth, boxStyle, shifted, touch } from './box.ts';

const box = boxAt({ x: 10, y: 20 }, 8, 4);

it('centers and moves a box', () => {
  expect(boxStyle(shifted(box, { x: 1, y: 2 }))).toEqual({ left: 7, top: 20, width: 8, height: 4 });
});

it.each([
  [8, 0],
  [-8, 0],
  [0, 4],
  [0, -4],
])('a neighbor at %i, %i touches only once it overlaps or is within the gap', (x, y) => {
  const [next, nearer] = [shifted(box, { x, y }), shifted(box, { x: x - Math.sign(x), y: y - Math.sign(y) })];
  expect([touch(box, next), touch(box, next, 1), touch(box, nearer)]).toEqual([false, true, true]);
  expect([depth(box, nearer), depth(box, shifted(next, { x, y }))]).toEqual([1, 0]);
});
