import { expect, it } from 'vitest';
import { needsName } from './waves.ts';

it.each([
  ['Yes', '✓ yes', false],
  ['Ack', 'ack', false],
  ['Value', '10', true],
  ['No', 'now', true],
])('decides whether %s needs its name above “%s”', (name, text, isNeeded) => {
  expect(needsName(name, { text })).toBe(isNeeded);
});
