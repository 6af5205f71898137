import { expect, it } from 'vitest';
import { fields, logFields } from './fields.ts';
import { lemmas } from './lemmas/all.ts';
import { pbft } from './pbft.ts';

/** Every string in a declaration, however deep. */
const textsIn = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(textsIn);

it('says 2f or 2f + 1 only with the size of cluster at which that holds', () => {
  const texts = textsIn([pbft, lemmas, fields, logFields]).filter((text) => text.includes('2f'));
  expect(texts).not.toEqual([]);
  expect(texts.filter((text) => !text.includes('n = 3f + 1'))).toEqual([]);
});
