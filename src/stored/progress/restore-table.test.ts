import { expect, it } from 'vitest';
import { restoreTable } from './restore-table.ts';

it('reads a table of 0.9.0 with what was recovered of it, and lists the values that are damaged', () => {
  const values: Record<string, unknown> = {
    t: { a: 1, b: 2, c: 'x' },
    't.recovered': null,
    't.recovered.recovered': { b: 3 },
  };
  const { entries, keys, unread } = restoreTable(
    't',
    (value) => typeof value === 'number',
    (key) => values[key],
  );
  expect(Object.fromEntries(entries)).toEqual({ a: 1, b: 3 });
  expect(keys).toEqual(Object.keys(values));
  expect(unread).toEqual(['t', 't.recovered']);
});
