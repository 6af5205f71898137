import { beforeEach, expect, it } from 'vitest';
import { inTabsAtOnce, stubLocalStorage } from '../../../../../tools/testing/local-storage.ts';
import { mergedWork, NO_WORK, scored, withKeys } from '../../../../stored/grades/scoring.ts';
import { browserStorage } from './storage.ts';
import { writeWork } from '../../../../stored/grades/suspend-data.ts';

const exercises = withKeys(['a', 'b', 'c'].map((name, index) => ({ name, index, label: name, outOf: 1 })));
const storageOf = (name: string) => browserStorage('week', { name, id: '1' });
const scoresOf = (name: string) => scored(exercises, storageOf(name).read()).map(({ score }) => score);
const answer = (i: number, score: number) => ({
  entries: new Map([[exercises[i]!.key, { score, answers: ['x'] }]]),
});

function give(name: string, i: number, score: number): void {
  const storage = storageOf(name);
  storage.write(mergedWork(storage.read(), answer(i, score)), exercises, false);
}

beforeEach(() => void stubLocalStorage());

it('keeps the answers that two tabs save at the same instant, and those of an earlier release', () => {
  const earlier = writeWork(mergedWork(NO_WORK, answer(2, 1)), exercises);
  localStorage.setItem('parley.assignment.week.1 ada', JSON.stringify(earlier));
  inTabsAtOnce(
    () => give('Ada', 0, 1),
    () => give('Ada', 1, 0),
  );
  expect(scoresOf('Ada')).toEqual([1, 0, 1]);
});

it('keeps the first score, and keeps students apart', () => {
  expect(storageOf('Ada').read()).toBe(NO_WORK);
  give('Ada', 0, 0);
  give('Ada', 0, 1);
  give('Ada/Bob', 1, 1);
  expect(scoresOf('Ada')).toEqual([0, null, null]);
  expect(storageOf('Ada').read().entries.size).toBe(1);
});
