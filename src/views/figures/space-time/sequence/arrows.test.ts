import { expect, it } from 'vitest';
import type { ViewModel } from '../../../../engine/view-model.ts';
import { type ArrowOptions, arrowsOf } from './arrows.ts';
import { CausalGrid, type GridPlace } from './grid.ts';
import type { SequenceScale } from './scale.ts';
import type { Trace } from './trace.ts';

const scale = {
  unit: 100,
  first: 0,
  bands: [],
  xOf: ({ boundary }: GridPlace) => 100 * boundary,
  isFolded: () => false,
} as SequenceScale;
const place = { boundary: 1, slot: 0 };

/** A message from the first of five lifelines, 10 px apart, to the last. */
function arrow(traced: object, options: Partial<ArrowOptions> = {}, lost = '') {
  const message = {
    message: { id: 1, from: 'A', to: 'E', lost },
    display: { label: 'Vote', says: 'A vote.', tone: 'plain' },
    column: { kind: 'phase', title: 'vote' },
    from: 0,
    to: 4,
    start: { boundary: 0, slot: 0 },
    touched: 5,
    ...traced,
  };
  const trace = { messages: [message], grid: new CausalGrid(5) } as unknown as Trace;
  return arrowsOf(trace, {
    viewModel: {} as ViewModel,
    scale,
    rowOf: [0, 1, 2, 3, 4],
    yOf: [0, 10, 20, 30, 40],
    cuts: [0],
    stop: undefined,
    hidesHints: false,
    viewpoint: undefined,
    ...options,
  })[0];
}
it('ends a delivered arrow at its receiver, and notes what was done to it', () => {
  expect(arrow({ end: { how: 'delivered', place }, isDelayed: true, isCopy: true })).toMatchObject({
    start: { x: 0, y: 0 },
    end: { x: 100, y: 40 },
    isTitled: true,
    isValue: false,
    says: 'A vote. Delayed. A duplicate.',
  });
  expect(arrow({ isForged: true })).toMatchObject({ state: 'in flight', notes: ['forged'] });
});

it('ends a lost arrow between two rows, before the first that is cut off', () => {
  const lostAt = (cuts: number) => arrow({ end: { how: 'lost', place, cuts } }, {}, 'cut')!.end.y;
  expect([0, 0b10010, 0b10000].map(lostAt)).toEqual([25, 5, 35]);
});

it('gives away neither a coming loss while hints are hidden, nor what a node cannot know', () => {
  expect(arrow({}, { hidesHints: true }, 'cut')!.reach).toEqual(arrow({})!.reach);
  expect(arrow({}, {}, 'cut')!.reach[1]).toBe(25 / 40);
  expect(arrow({}, { viewpoint: 'E' })).toBeUndefined();
  expect(arrow({ end: { how: 'lost', place }, isForged: true }, { viewpoint: 'A' })).toMatchObject({
    state: 'delivered',
    notes: [],
  });
});

it('emphasizes what the stop touched, and leaves out what ended before the window', () => {
  const ended = { end: { how: 'delivered', place } };
  expect(
    [
      { from: 4, to: 6 },
      { from: 5, to: 6 },
      { from: 5, to: 5 },
    ].map((stop) => arrow(ended, { stop })!.emphasis),
  ).toEqual(['stop', 'earlier', 'plain']);
  expect(arrow(ended, { scale: { ...scale, first: 1 } })).toBeUndefined();
});
