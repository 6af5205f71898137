import { expect, it } from 'vitest';
import { formatMinutes } from './duration.ts';

it('leaves out a unit that is zero, unless both are', () => {
  expect([0, 45, 60, 90].map(formatMinutes)).toEqual(['0 min', '45 min', '1 h', '1 h 30 min']);
});
