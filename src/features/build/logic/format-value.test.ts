import { expect, it } from 'vitest';
import { abridged, formatValue } from './format-value.ts';

it('abridges only long lists, at any depth', () => {
  const upTo = (length: number): readonly number[] => Array.from({ length }, (_, i) => i + 1);
  expect(abridged({ entries: upTo(64), commit: 9 })).toBe('{entries: [1, … 61 more …, 63, 64], commit: 9}');
  expect(abridged(upTo(12))).toBe(formatValue(upTo(12)));
  expect(formatValue(upTo(64))).toContain('31, 32');
});
