/** Each witness exposes one plausible mistake, so replaying it shows that the shipped protocol does not make it. */
import { describe, expect, test } from 'vitest';
import { latest } from '../../src/simulator/drivers/run.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import type { Mutation } from './mutation.ts';
import { allMutations } from './sets.ts';
import { peakInFlight, playWitness, timeToComplete } from './witness.ts';

const all = await allMutations();

async function expectHarmless({ protocol, witness }: Mutation) {
  const { run, skipped } = playWitness((await protocolCalled(protocol))!, witness);
  if (!('violates' in witness)) expect(skipped).toEqual([]);
  if ('maxInFlight' in witness) expect(peakInFlight(run)).toBeLessThanOrEqual(witness.maxInFlight);
  if ('completesWithin' in witness)
    expect(timeToComplete(run, witness.completesWithin)).toBeLessThan(Infinity);
  expect(latest(run).broken.map(({ says }) => says)).toEqual([]);
}

describe('the shipped protocol withstands the witness', () => {
  for (const { label, mutation } of all) test(`${label}`, () => expectHarmless(mutation));
});
