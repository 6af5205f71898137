import fc from 'fast-check';
import { expect, it } from 'vitest';
import { HashSet, Ints, Pairs } from './tables.ts';

it('keeps a list of integers as it grows, and reserves room without lengthening it', () => {
  const list = new Ints(1);
  for (const value of [3, -1, 4, 1, 5]) list.push(value);
  list.makeRoom(100);
  expect([...list.data.subarray(0, list.length)]).toEqual([3, -1, 4, 1, 5]);
  expect(list.data.length).toBeGreaterThanOrEqual(105);
});

it('maps pairs as a Map does', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(4), fc.integer({ min: -1, max: 4 })), { minLength: 30 }), (keys) => {
      const [pairs, oracle] = [new Pairs(2), new Map<string, number>()];
      for (const [i, [a, b]] of keys.entries()) {
        expect(pairs.get(a, b)).toBe(oracle.get(`${a} ${b}`) ?? -1);
        if (oracle.has(`${a} ${b}`)) continue;
        pairs.set(a, b, i);
        oracle.set(`${a} ${b}`, i);
      }
    }),
    { numRuns: 20 },
  );
});

it('finds each hash new exactly once, also if one or both halves are zero', () => {
  const halves = [0, 2, -1, 128, 2 ** 31];
  const hashes = halves.flatMap((low) => halves.map((high) => [low, high] as const));
  const set = new HashSet(2);
  expect(hashes.filter((hash) => set.add(...hash))).toEqual(hashes);
  expect(hashes.filter((hash) => set.add(...hash))).toEqual([]);
  expect(set.size).toBe(25);
});
