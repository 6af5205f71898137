import { expect, it } from 'vitest';
import { type PollTotals, votesTable } from './votes-table.ts';

const poll: PollTotals = {
  id: 'q1',
  question: 'How many?',
  options: ['2', '2/3'],
  voters: [1, 0],
  counts: [[1, 1]],
  hands: [
    [3, 2],
    [0, 4],
  ],
};

it('leaves a number as it is, and keeps a fraction from becoming a date', () => {
  expect(votesTable([poll]).map((row) => row[2])).toEqual(['Option', '2', "'2/3"]);
});

it.each([
  [false, [6, 4]],
  [true, [4, 4]],
])('counts a student once if several options may be chosen: %s', (many, voters) => {
  expect(votesTable([{ ...poll, many }])[1]!.slice(6, 8)).toEqual(voters);
});
