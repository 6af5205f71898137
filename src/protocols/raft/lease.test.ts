/** Leases depend on clocks, so these runs let every timer fire on time. */
import { expect } from 'vitest';
import { callsIn, isLinearizable } from '../../../tools/testing/client-history.ts';
import { RUNS, testRandomRuns } from '../../../tools/testing/random-runs.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { roll } from '../../engine/random.ts';
import { raft } from './raft.ts';

/** The leader S1 is cut off with C2, which keeps reading while C1 writes to the others. */
function isolateLeader(seed: number, off?: string) {
  const setup = setupOf(raft, {
    nodes: { server: seed % 2 === 0 ? 5 : 3, client: 2 },
    seed,
    options: { lease: 100, clientRetry: 20 },
    network: { latencyMin: 1, latencyMax: 8, duplication: 0.05 },
  });
  const run = startRun(raft, setup);
  if (off) act(run, { kind: 'switch', rule: off, on: false });
  act(run, { kind: 'fire', node: 'S1', timer: 'election' });
  advance(run, 100 + 100 * roll(seed, 0));
  const others = setup.cluster.ids.filter((id) => id !== 'S1' && id !== 'C2');
  act(run, { kind: 'cut', links: others.flatMap((id) => [[id, 'S1'] as const, ['S1', id] as const]) });
  if (seed % 3 === 0) for (const kind of ['crash', 'restart'] as const) act(run, { kind, node: 'S2' });
  act(run, { kind: 'command', node: 'C1', command: 'X=1' });
  for (let n = 1; n < 40; n++) {
    act(run, { kind: 'command', node: 'C2', command: 'X?' });
    advance(run, latest(run).world.now + 30 * roll(seed, n));
  }
  const { moments } = run.branch;
  return {
    usesLease: moments.some(({ fired }) => fired.some(({ rule }) => rule === 'RD.3')),
    holds: isLinearizable(callsIn(moments.map(({ world }) => world))),
  };
}

testRandomRuns(
  'keeps reads under a lease linearizable while the leader is replaced',
  RUNS.liveness,
  ({ first, count }) => {
    const seeds = Array.from({ length: count }, (_, i) => first + i);
    for (const seed of seeds)
      expect(isolateLeader(seed), `seed ${seed}`).toEqual({ usesLease: true, holds: true });
    expect(seeds.some((seed) => !isolateLeader(seed, 'SW-READ-CONFIRM').holds)).toBe(true);
  },
);
