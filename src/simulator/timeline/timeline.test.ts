import { expect, it } from 'vitest';
import { type Branch, eventAt, indexAt, lastShared, type Moment, nextMessage, tip } from './timeline.ts';

const branchOf = (moments: readonly Moment[]): Branch => ({ id: 0, moments, forked: undefined });
const KINDS = [undefined, 'fire', 'deliver', 'crash', 'lose', 'drop', 'fire'];
const TIMES = [0, 5, 5, 5, 9, 12, 12];
const sample = branchOf(
  KINDS.map((kind, index) => ({ index, action: kind && { kind }, world: { now: TIMES[index] } }) as Moment),
);

it('finds the last moment at or before a time', () => {
  for (let t = 0; t < 14; t++) expect(indexAt(sample, t)).toBe(TIMES.findLastIndex((now) => now <= t));
  expect(tip(sample).index).toBe(6);
});

it('steps to the nearest delivery, loss or start', () => {
  expect(KINDS.map((_, i) => nextMessage(sample, i, 1))).toEqual([2, 2, 4, 4, 5, undefined, undefined]);
  expect(KINDS.map((_, i) => nextMessage(sample, i, -1))).toEqual([undefined, 0, 0, 2, 2, 4, 5]);
});

it('finds where two branches part', () => {
  const fork = branchOf([...sample.moments.slice(0, 3), { ...sample.moments[3]! }]);
  expect([lastShared(sample, fork), lastShared(fork, sample), lastShared(sample, sample)]).toEqual([2, 2, 6]);
});

it('gives each moment but the first one stable event', () => {
  expect(eventAt(sample, 0)).toBeUndefined();
  expect(eventAt(sample, 4)).toMatchObject({
    before: { now: 5 },
    after: { now: 9 },
    action: { kind: 'lose' },
  });
  expect(eventAt(sample, 4)).toBe(eventAt(sample, 4));
});
