import { expect, it } from 'vitest';
import { readTable } from './table.ts';

it('reads entries and marks, and fills a short row', () => {
  const lines = ['| | 1 | 2 |', '| --- | --- | --- |', '| L | **[2] e** | ~~[3]~~ |', '|V|✓ [x]'];
  const table = readTable(
    lines.map((text, line) => ({ line, column: 1, text })),
    (_, __, message) => expect.fail(message),
  );
  expect(table.rows).toEqual([
    [{ text: '' }, { text: '1' }, { text: '2' }],
    [{ text: 'L' }, { text: 'e', epoch: 2, mark: 'highlighted' }, { text: '', epoch: 3, mark: 'deleted' }],
    [{ text: 'V' }, { text: '✓ [x]' }, { text: '' }],
  ]);
});
