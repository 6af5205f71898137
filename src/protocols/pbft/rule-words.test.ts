import { expect, it } from 'vitest';
import { pbft } from './pbft.ts';

it('says 2f or 2f + 1 on a rule card only with the size of cluster at which that holds', () => {
  const rules = Object.values(pbft.kinds).flatMap((kind) => Object.values(kind.rules));
  const sentences = [...rules, ...Object.values(pbft.switches)].map(({ says }) => says);
  expect(sentences.filter((says) => says.includes('2f') && !says.includes('if n = 3f + 1'))).toEqual([]);
});
