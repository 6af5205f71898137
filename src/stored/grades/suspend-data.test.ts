import { expect, it } from 'vitest';
import { digest } from '../../course/lesson/ids/digest.ts';
import { range } from '../../features/practice/logic/lists.ts';
import { type Exercise, MAX_EXERCISES, mergedWork, scored, type StudentWork, withKeys } from './scoring.ts';
import { readWork, writeWork } from './suspend-data.ts';

const exercisesOf = (from: number, to: number): readonly Exercise[] =>
  withKeys(range(from, to).map((index) => ({ name: `topic/${index}`, index, label: '', outOf: 4 })));

const workOn = (exercises: readonly Exercise[]): StudentWork => ({
  item: 'abcdefgh',
  stop: 99,
  entries: new Map(
    exercises.map(({ key }, i) => [
      key,
      { score: i % 7 === 6 ? undefined : i % 5, answers: [digest(key, 12), '"S1" → 李.'] },
    ]),
  ),
});

it('restores scores, drafts and the position', () => {
  const exercises = exercisesOf(1, 40);
  expect(readWork(writeWork(workOn(exercises), exercises))).toEqual(workOn(exercises));
});

it.each([300, MAX_EXERCISES])('fits all %i scores and the latest answers into 4,096 characters', (count) => {
  const exercises = exercisesOf(1, count);
  const work = workOn(exercises);
  const text = writeWork(work, exercises);
  expect(text).toMatch(/^[\w./-]{1,4096}$/);
  expect(scored(exercises, readWork(text)!)).toEqual(scored(exercises, work));
  expect([...readWork(text)!.entries].slice(-5)).toEqual([...work.entries].slice(-5));
});

it('leaves out withdrawn exercises before current ones', () => {
  const current = exercisesOf(1, MAX_EXERCISES);
  const work = workOn(exercisesOf(1, 900));
  expect(scored(current, readWork(writeWork(work, current))!)).toEqual(scored(current, work));
});

it('rejects a record that is cut off or changed at any character', () => {
  const text = writeWork(workOn(exercisesOf(1, 3)), []);
  for (const at of range(1, text.length - 1)) {
    expect(readWork(text.slice(0, at))).toBeUndefined();
    expect(readWork(`${text.slice(0, at)}_${text.slice(at + 1)}`)).toBeUndefined();
  }
});

it('keeps the first score', () => {
  const attempt = (score: number): StudentWork => ({
    item: '',
    stop: 0,
    entries: new Map([['a', { score, answers: [String(score)] }]]),
  });
  expect(mergedWork(attempt(0), attempt(2)).entries.get('a')).toEqual({ score: 0, answers: ['2'] });
});

it('gives distinct keys to names whose hashes collide', () => {
  const exercises = withKeys(
    range(1, 40_000).map((index) => ({ name: digest(String(index), 12), index, label: '', outOf: 1 })),
  );
  expect(exercises.some(({ name, key }) => key !== digest(name, 5))).toBe(true);
  expect(new Set(exercises.map(({ key }) => key)).size).toBe(40_000);
});
