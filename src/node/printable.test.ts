import { expect, it } from 'vitest';
import { printable, printableJson } from './printable.ts';

const TEXT = 'Zoë\x1b[2J\r\n\x9b\u202e';

it('spells out what would control a terminal', () => {
  expect(printable(TEXT)).toBe('Zoë\\u001b[2J  \\u009b\\u202e');
});

it('writes JSON that is safe to print and reads back the same', () => {
  expect(printableJson(TEXT)).toMatch(/^[ -~ë]+$/);
  expect(JSON.parse(printableJson(TEXT))).toBe(TEXT);
});
