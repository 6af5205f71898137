// @slow
import { describe, expect, test } from 'vitest';
import { mixedOptions, searchClustersOf } from '../../src/checker/models.ts';
import { latest, type Run } from '../../src/drivers/run.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import { mutantOf } from './mutant.ts';
import { MUTATED_PROTOCOLS, type Mutation, type Witness } from './mutation.ts';
import { mutationsIn } from './sets.ts';
import { playWitness, timeToComplete } from './witness.ts';

const [tuning, heldOut] = [await mutationsIn('tuning'), await mutationsIn('held-out')];

const violated = (run: Run): readonly string[] => latest(run).broken.map(({ property }) => property);

function expectSearchableSetup(protocol: Protocol, { nodes, options = {} }: Witness): void {
  expect(searchClustersOf(protocol).map(({ server }) => server)).toContain(nodes.server);
  const tried = Array.from({ length: 100 }, (_, seed) => mixedOptions(protocol, seed));
  for (const [name, value] of Object.entries(options)) expect(tried.map((one) => one[name])).toContain(value);
}

function expectToleratedFaults({ protocol, branch: { moments } }: Run): void {
  for (const [i, { action, world }] of moments.entries()) {
    if (action?.kind === 'crash') expect(protocol.mayCrash?.(moments[i - 1]!.world) ?? true).toBe(true);
    expect(Object.keys(world.byzantine).length).toBeLessThanOrEqual(protocol.tolerates?.(world.setup) ?? 0);
    expect(world.off).toEqual([]);
  }
}

async function expectHarmful(mutation: Mutation): Promise<void> {
  const { witness } = mutation;
  const protocol = (await protocolCalled(mutation.protocol))!;
  const original = playWitness(protocol, witness);
  const mutant = playWitness(await mutantOf(mutation), witness);
  expect(mutant.skipped).toEqual([]);
  expectSearchableSetup(protocol, witness);
  expectToleratedFaults(mutant.run);
  if ('violates' in witness) expect(violated(mutant.run)).toContain(witness.violates);
  else {
    expect(original.skipped).toEqual([]);
    expect(timeToComplete(original.run, witness.completesWithin)).toBeLessThan(Infinity);
    expect(timeToComplete(mutant.run, 10 * witness.completesWithin)).toBe(Infinity);
    expect(violated(mutant.run)).toEqual([]);
  }
  expect(violated(original.run)).toEqual([]);
}

describe('the witness harms the mutant and not the original', () => {
  for (const mutation of tuning) test(`${mutation.id}`, () => expectHarmful(mutation));
  // Numbered, so that a test report does not give them away.
  for (const [i, mutation] of heldOut.entries()) test(`held-out ${i + 1}`, () => expectHarmful(mutation));
});

test('there are at least 60 mutations, with different ids', () => {
  const ids = [...tuning, ...heldOut].map(({ id }) => id);
  expect(ids.length).toBeGreaterThanOrEqual(60);
  expect(new Set(ids).size).toBe(ids.length);
});

test.each(MUTATED_PROTOCOLS)('at least a third of the mutations of %s are held out', (id) => {
  const countIn = (set: readonly Mutation[]): number => set.filter(({ protocol }) => protocol === id).length;
  expect(2 * countIn(heldOut)).toBeGreaterThanOrEqual(countIn(tuning));
});

test.each([
  ['no such text', 'zero'],
  ['import', 'several'],
])('a replacement of "%s", which occurs %s times, is refused with its file', async (from) => {
  await expect(
    mutantOf({ id: 'outdated', protocol: 'raft', replacements: [{ file: 'election.ts', from, to: '' }] }),
  ).rejects.toThrow(
    /outdated expects this text once in src\/protocols\/raft\/election\.ts, but it occurs \d+ times/,
  );
});
