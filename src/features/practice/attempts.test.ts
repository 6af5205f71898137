import { beforeEach, expect, it } from 'vitest';
import { stubLocalStorage } from '../../../tools/testing/local-storage.ts';
import { attemptAt, mergedAttempt, progressIn, saveAttempt } from './attempts.ts';

beforeEach(() => void stubLocalStorage());

it('keeps the first score, the latest answers, and that a problem was once solved', () => {
  saveAttempt('raft-commit', 1, { answers: ['a'], score: 0 });
  saveAttempt('raft-commit', 1, { answers: ['b'], score: 2, solved: true });
  saveAttempt('raft-commit', 1, { answers: ['c'], solved: false });
  expect(attemptAt('raft-commit', 1)).toMatchObject({ answers: ['c'], score: 0, solved: true });
  expect(attemptAt('raft-commit', 2).score).toBeUndefined();
});

it('merges the attempts of two devices by time, in either order', () => {
  const [early, late] = [
    { answers: ['a'], score: 1, when: 1 },
    { answers: ['b'], score: 2, when: 2 },
  ];
  for (const merged of [mergedAttempt(early, late), mergedAttempt(late, early)])
    expect(merged).toEqual({ ...late, score: 1 });
});

it('continues at the next unsolved problem of the same kind', () => {
  for (const seed of [1, 2]) saveAttempt('raft-commit', seed, { solved: true });
  saveAttempt('raft-repair', 5, { answers: ['a'] });
  expect((['raft-commit', 'raft-repair', 'raft-logs'] as const).map(progressIn)).toEqual([
    { solved: 2, next: 3 },
    { solved: 0, next: 5 },
    { solved: 0, next: 1 },
  ]);
});
