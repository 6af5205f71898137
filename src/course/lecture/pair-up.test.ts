import fc from 'fast-check';
import { expect, it } from 'vitest';
import { pairUp } from './pair-up.ts';

it('pairs at or above the threshold, uses no entry twice, and leaves no possible pair open', () => {
  const row = fc.array(fc.constantFrom(0, 0.49, 0.5, 0.51, 1), { minLength: 4, maxLength: 4 });
  fc.assert(
    fc.property(fc.array(row, { maxLength: 5 }), (scores) => {
      const partners = pairUp(scores, 0.5);
      const taken = partners.filter((j) => j !== undefined);
      expect(new Set(taken).size).toBe(taken.length);
      for (const [i, j] of partners.entries())
        expect(
          j === undefined
            ? scores[i]!.every((score, k) => score < 0.5 || taken.includes(k))
            : scores[i]![j]! >= 0.5,
        ).toBe(true);
    }),
  );
});

it('keeps the order between near ties, but follows an entry that clearly moved', () => {
  expect(
    pairUp(
      [
        [0.99, 1],
        [1, 0.99],
      ],
      0.5,
    ),
  ).toEqual([0, 1]);
  expect(
    pairUp(
      [
        [0.9, 1],
        [1, 0.9],
      ],
      0.5,
    ),
  ).toEqual([1, 0]);
});
