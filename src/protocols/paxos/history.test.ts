import { expect, it } from 'vitest';
import { ballotAt, ballotsOf, type BallotList } from './history.ts';

const chain = [1, 3, 5].reduce<BallotList | null>(
  (lower, n) => ({ ballot: { n, by: 'P1', records: [], issued: [] }, lower }),
  null,
);

it('lists the ballots from the highest down, and finds only those that exist', () => {
  expect(ballotsOf(chain).map(({ n }) => n)).toEqual([5, 3, 1]);
  expect([0, 1, 2, 3, 4, 5, 6].flatMap((n) => ballotAt(chain, n)?.n ?? [])).toEqual([1, 3, 5]);
});
