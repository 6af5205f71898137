import { expect, it } from 'vitest';
import { fitTable } from './fit.ts';

const table = {
  kind: 'table' as const,
  rows: [
    ['', 'Raft', 'Viewstamped Replication'],
    ['Next leader', 'Whichever server wins the vote', 'The next replica in a fixed order'],
  ].map((row) => row.map((text) => ({ text }))),
};

it.each([344, 600, 1200])('fits a width of %i px', (width) => {
  const { font, columns } = fitTable(table, { width, height: 260 });
  expect(font * columns.reduce((a, b) => a + b)).toBeLessThanOrEqual(width + 0.01);
  expect(font).toBeGreaterThanOrEqual(14);
});

it('takes smaller type in a lower place', () => {
  const [low, high] = [70, 400].map((height) => fitTable(table, { width: 900, height }).font);
  expect(low).toBeLessThan(high!);
});
