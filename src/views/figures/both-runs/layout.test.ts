import { expect, it } from 'vitest';
import { blankToken } from '../../shared/node/token.ts';
import { differsFromPrevious, labelSpans, layoutOf } from './layout.ts';

/** `b!` is harmed, and `-` has no value. */
const columnsOf = (values: string, labels = '') =>
  values.split(' ').map((value, i) => ({
    token: blankToken(`S${i}`),
    label: labels[i] ?? 'entry 2',
    cell: value.startsWith('-') ? undefined : { text: value.replace('!', '') },
    isHarmed: value.endsWith('!'),
  }));

it.each([
  ['a a b! a', [2, 3]],
  ['a! a!', []],
  ['a b', []],
  ['a! - b!', []],
])('in %s, puts ≠ before the columns %j', (values, expected) => {
  const columns = columnsOf(values);
  expect([...columns.keys()].filter((i) => differsFromPrevious(columns, i))).toEqual(expected);
});

it('writes the label of neighbors once', () => {
  expect(labelSpans(columnsOf('a b c', 'xyy'))).toEqual([
    { label: 'x', start: 0, count: 1 },
    { label: 'y', start: 1, count: 2 },
  ]);
});

it.each([
  ['a phone', 390, 360, true],
  ['a wide frame', 900, 260, false],
])('keeps five values legible on %s', (_, width, height, isStacked) => {
  const run = {
    title: 'Your attack',
    verdict: 'all agree',
    isBroken: false,
    columns: columnsOf('X=1 X=1 X=1 X=1 X=1'),
  };
  const layout = layoutOf({ kind: 'both-runs', runs: [run, run] }, { width, height });
  expect(layout.isStacked).toBe(isStacked);
  expect(layout.fontSize).toBeGreaterThanOrEqual(13);
});
