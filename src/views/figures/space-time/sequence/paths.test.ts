import { expect, it } from 'vitest';
import { arrowNear, batchesOf } from './paths.ts';

type Arrow = Parameters<typeof batchesOf>[0][number];

const arrowAt = (x: number, state: Arrow['state'], emphasis: Arrow['emphasis'] = 'plain') =>
  ({ start: { x, y: 0 }, end: { x, y: 100 }, state, emphasis, ink: 'red', isRoutine: false }) as Arrow;

it('joins the arrows of one style, gives a head or a cross to each, and paints the faint ones first', () => {
  const arrows = [
    arrowAt(0, 'delivered'),
    arrowAt(10, 'lost'),
    arrowAt(20, 'in flight'),
    arrowAt(30, 'undeliverable', 'earlier'),
  ];
  const drawn = batchesOf(arrows, 1).map(({ lines, heads, lost, undeliverable }) =>
    [lines, heads, lost, undeliverable].map((path) => path.split('M').length - 1),
  );
  expect(drawn).toEqual([
    [1, 0, 0, 1],
    [1, 1, 0, 0],
    [2, 1, 1, 0],
  ]);
});

it('finds the nearest arrow that has ended, within reach of its length', () => {
  const arrows = [arrowAt(10, 'delivered'), arrowAt(0, 'lost'), arrowAt(7, 'in flight')];
  const nearest = (x: number, y: number) => arrowNear(arrows, { x, y }, 8)?.start.x;
  expect([nearest(7, 50), nearest(3, 50), nearest(19, 50), nearest(0, 109)]).toEqual([
    10,
    0,
    undefined,
    undefined,
  ]);
});
