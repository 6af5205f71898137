import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Inboxes } from './inboxes.ts';

const messages = fc.uniqueArray(fc.nat(5));
const sorted = (list: readonly number[]) => [...new Set(list)].sort((a, b) => a - b);

it('agrees with plain sets on membership, union, inclusion and identity', () => {
  const inboxes = new Inboxes();
  fc.assert(
    fc.property(messages, messages, (a, b) => {
      const first = inboxes.withAll(0, a);
      const second = b.reduce((inbox, message) => inboxes.with(inbox, message), 0);
      expect(inboxes.messagesIn(first)).toEqual(sorted(a));
      expect(inboxes.messagesIn(inboxes.union(first, second))).toEqual(sorted([...a, ...b]));
      expect(inboxes.isSubset(first, second)).toBe(a.every((message) => b.includes(message)));
      expect(inboxes.withAll(0, b.toReversed())).toBe(second);
    }),
  );
});

it('tells a subset from a smaller set that is not one, and sorts by number', () => {
  const inboxes = new Inboxes();
  const large = inboxes.withAll(0, [10, 2, 1]);
  expect(inboxes.messagesIn(large)).toEqual([1, 2, 10]);
  const included = [[], [2], [1, 2, 10], [3], [1, 2, 3]].map((some) =>
    inboxes.isSubset(inboxes.withAll(0, some), large),
  );
  expect(included).toEqual([true, true, true, false, false]);
});
