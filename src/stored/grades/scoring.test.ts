import { expect, it } from 'vitest';
import { studentKey } from '../../features/teach/assign/identity.ts';
import { mergedWork, NO_WORK, scored, totalsOf, withKeys, type WorkEntry } from './scoring.ts';

const exercises = withKeys(
  [1, 3, 2].map((outOf, index) => ({ name: `q/${index}`, index, label: '', outOf })),
);
const workOf = (entries: Record<string, WorkEntry>) => ({
  ...NO_WORK,
  entries: new Map(Object.entries(entries)),
});

it('gives every exercise its own key, whatever their order', () => {
  const many = Array.from({ length: 600 }, (_, index) => ({
    name: `q/${index}`,
    index,
    label: '',
    outOf: 1,
  }));
  const keys = withKeys(many).map(({ key }) => key);
  expect(new Set(keys).size).toBe(many.length);
  expect(withKeys(many.toReversed()).map(({ key }) => key)).toEqual(keys.toReversed());
});

it('keeps the score of the first attempt, also if it is zero, and takes the later answers and position', () => {
  const earlier = workOf({
    a: { score: 0, answers: ['x'] },
    b: { score: undefined, answers: [] },
    c: { score: 1, answers: [] },
  });
  const later = { ...workOf({ a: { score: 1, answers: ['y'] }, b: { score: 2, answers: ['z'] } }), stop: 4 };
  const { entries, stop } = mergedWork(earlier, later);
  expect(stop).toBe(4);
  expect([...entries]).toEqual([
    ['c', { score: 1, answers: [] }],
    ['a', { score: 0, answers: ['y'] }],
    ['b', { score: 2, answers: ['z'] }],
  ]);
});

it('counts a wrong answer but not a draft as answered, and never awards more than the maximum', () => {
  const scores = [0, undefined, 9];
  const rows = scored(
    exercises,
    workOf(Object.fromEntries(exercises.map(({ key }, i) => [key, { score: scores[i], answers: [] }]))),
  );
  expect(rows.map(({ score }) => score)).toEqual([0, null, 2]);
  expect(totalsOf(rows)).toEqual({ points: 2, outOf: 6, questions: 3, answered: 2, percent: 33.33 });
  expect(totalsOf([]).percent).toBe(0);
});

it('recognizes a student despite case and spacing, but only by both name and ID', () => {
  const key = studentKey({ name: 'Ada Lovelace', id: 'A1' });
  expect(studentKey({ name: ' ada\u200b  LOVELACE', id: 'ａ1' })).toBe(key);
  expect(studentKey({ name: 'Alan Turing', id: 'A1' })).not.toBe(key);
  expect(studentKey({ name: 'Ada Lovelace', id: 'A2' })).not.toBe(key);
});
