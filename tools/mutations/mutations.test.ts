// @module-tag slow
// @module-tag search
import { describe, expect, test } from 'vitest';
import { mixedOptions, searchClustersOf } from '../../src/features/checker/logic/models.ts';
import { latest, type Run } from '../../src/simulator/drivers/run.ts';
import { supportsCluster } from '../../src/simulator/drivers/setup.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { protocolCalled } from '../../src/protocols/index.ts';
import { mutantOf } from './mutant.ts';
import { MUTATED_PROTOCOLS, type Mutation, type Witness } from './mutation.ts';
import { allMutations } from './sets.ts';
import { peakInFlight, playWitness, timeToComplete } from './witness.ts';

const all = await allMutations();

const violated = (run: Run): readonly string[] => latest(run).broken.map(({ property }) => property);

/** The search varies the number of clients by itself. */
const withoutClients = ({ client: _, ...servers }: Witness['nodes']): Witness['nodes'] => servers;

function expectSearchableCluster(protocol: Protocol, { nodes }: Witness): void {
  expect(searchClustersOf(protocol).map(withoutClients)).toContainEqual(withoutClients(nodes));
}

/** A real bug counts even if the search never draws the cluster that it needs. */
function expectSupportedCluster(protocol: Protocol, { nodes }: Witness): void {
  expect(supportsCluster(protocol, nodes)).toBe(true);
  expect(Object.values(withoutClients(nodes)).reduce((sum, count) => sum + count)).toBeLessThanOrEqual(7);
}

function expectSearchableOptions(protocol: Protocol, { options = {} }: Witness): void {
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

async function expectHarmful(mutation: Mutation, isReal: boolean): Promise<void> {
  const { witness } = mutation;
  const protocol = (await protocolCalled(mutation.protocol))!;
  const original = playWitness(protocol, witness);
  const mutant = playWitness(await mutantOf(mutation), witness);
  expect(mutant.skipped).toEqual([]);
  if (isReal) expectSupportedCluster(protocol, witness);
  else expectSearchableCluster(protocol, witness);
  expectSearchableOptions(protocol, witness);
  expectToleratedFaults(mutant.run);
  if ('violates' in witness) expect(violated(mutant.run)).toContain(witness.violates);
  else {
    expect(original.skipped).toEqual([]);
    if ('maxInFlight' in witness) {
      expect(peakInFlight(original.run)).toBeLessThanOrEqual(witness.maxInFlight);
      expect(peakInFlight(mutant.run)).toBeGreaterThan(2 * witness.maxInFlight);
    } else {
      expect(timeToComplete(original.run, witness.completesWithin)).toBeLessThan(Infinity);
      expect(timeToComplete(mutant.run, 10 * witness.completesWithin)).toBe(Infinity);
    }
    expect(violated(mutant.run)).toEqual([]);
  }
  expect(violated(original.run)).toEqual([]);
}

describe('the witness harms the mutant and not the original', () => {
  for (const { set, label, mutation } of all) test(`${label}`, () => expectHarmful(mutation, set === 'real'));
});

test('there are at least 60 mutations, with different ids', () => {
  const ids = all.map(({ mutation }) => mutation.id);
  expect(ids.length).toBeGreaterThanOrEqual(60);
  expect(new Set(ids).size).toBe(ids.length);
});

test.each(MUTATED_PROTOCOLS)(
  '%s has at least four held-out mutations, and half as many retired as tuning ones',
  (id) => {
    const countIn = (name: string): number =>
      all.filter(({ set, mutation }) => set === name && mutation.protocol === id).length;
    expect(countIn('held-out')).toBeGreaterThanOrEqual(4);
    expect(2 * countIn('retired')).toBeGreaterThanOrEqual(countIn('tuning'));
  },
);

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
