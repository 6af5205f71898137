import { expect, it } from 'vitest';
import { isKindId, isSeed, MAX_SEED, seedAfter } from './problem-kinds.ts';

it('numbers problems from 1 to the maximum, and then from 1 again', () => {
  expect([0, 1, 1.5, MAX_SEED, MAX_SEED + 1].filter(isSeed)).toEqual([1, MAX_SEED]);
  expect([seedAfter(1), seedAfter(5, 0), seedAfter(MAX_SEED - 1), seedAfter(MAX_SEED, 3)]).toEqual([
    2,
    5,
    MAX_SEED,
    3,
  ]);
  expect(['raft-logs', 'toString'].map(isKindId)).toEqual([true, false]);
});
