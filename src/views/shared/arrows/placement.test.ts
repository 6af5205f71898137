import { expect, it } from 'vitest';
import { nearestFree, place } from './placement.ts';

const frame = { width: 400, height: 300 };
const label = { width: 26, height: 26 };
const node = { x: 200, y: 150, width: 80, height: 80 };

it('leaves a box that covers nothing in its place', () => {
  expect(nearestFree({ x: 50, y: 50, ...label }, [node], frame)).toEqual({ x: 0, y: 0 });
});

it('takes the shortest way off an obstacle, if that is within reach', () => {
  expect(nearestFree({ x: 235, y: 150, ...label }, [node], frame)).toEqual({ x: 20, y: 0 });
  expect(nearestFree({ x: 235, y: 150, ...label }, [node], frame, 10)).toBeUndefined();
});

it('gives no place to a box that fits nowhere', () => {
  expect(nearestFree({ ...node, width: 300, height: 200 }, [node], frame)).toBeUndefined();
});

it('falls back on a later attempt, and gives no place twice', () => {
  const room = { frame, taken: [node] };
  const attempts = [200, 50, 100].map((x) => ({ candidates: [{ x, y: 150, ...label }] }));
  expect([1, 2, 3].map(() => place(room, attempts)?.x)).toEqual([50, 100, undefined]);
});

it('weighs penalties against costs, among the places that the room allows', () => {
  const candidates = [50, 100, 150, 200].map((x, cost) => ({ x, y: 50, cost, ...label }));
  const found = place({ frame, taken: [], allows: ({ x }) => x !== 100 }, [
    { candidates, penalty: ({ x }) => (x === 50 ? 5 : 0) },
  ]);
  expect(found?.x).toBe(150);
});
