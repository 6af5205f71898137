import { expect, it } from 'vitest';
import { hueOf, hueOfEpoch } from './epoch.ts';

it('the first epoch has the first color, whatever its number, and nothing before it has any', () => {
  expect(hueOf(0, 0)).toEqual(hueOf(1));
  expect(hueOf(8, 0)).toEqual(hueOf(9));
  expect(hueOf(0)).toEqual(hueOf(undefined));
  expect(hueOf(0)).not.toEqual(hueOf(1));
});

it('an epoch with a hue of its own keeps it', () => {
  expect(hueOfEpoch({ word: 'ballot', number: 9001, hue: 2 }, 0)).toEqual(hueOf(2));
  expect(hueOfEpoch({ word: 'view', number: 1 }, 0)).toEqual(hueOf(2));
});
