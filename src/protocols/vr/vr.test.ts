/** Leases depend on clocks, so these runs let every timer fire on time. */
import { expect } from 'vitest';
import { callsIn, isLinearizable } from '../../../tools/testing/client-history.ts';
import { RUNS, testRandomRuns } from '../../../tools/testing/random-runs.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { roll } from '../../engine/random.ts';
import { vr } from './vr.ts';

/**
 * At random times the primary is cut off from S3, then from all but C2, which keeps reading while C1 writes.
 */
function deposing(seed: number, off: readonly string[] = []) {
  const setup = setupOf(vr, {
    nodes: { server: seed % 2 === 0 ? 5 : 3, client: 2 },
    seed,
    options: { lease: 100, clientRetry: 20 },
    network: { latencyMin: 1, latencyMax: 8, loss: 0.02, duplication: 0.05 },
  });
  const run = startRun(vr, setup);
  const pass = (most: number, what: number): void => {
    advance(run, latest(run).world.now + most * roll(seed, what));
  };
  for (const rule of off) act(run, { kind: 'switch', rule, on: false });
  pass(100, 1);
  act(run, { kind: 'cut', links: [['S1', 'S3']] });
  pass(250, 2);
  const others = setup.cluster.ids.filter((id) => id !== 'S1' && id !== 'C2');
  act(run, { kind: 'cut', links: others.flatMap((id) => [[id, 'S1'] as const, ['S1', id] as const]) });
  // A restart makes a backup forget the lease that it granted.
  if (seed % 3 === 0) for (const kind of ['crash', 'restart'] as const) act(run, { kind, node: 'S2' });
  act(run, { kind: 'command', node: 'C1', command: 'X=1' });
  for (let n = 3; n < 40; n++) {
    act(run, { kind: 'command', node: 'C2', command: 'X?' });
    pass(20, n);
  }
  const { moments } = run.branch;
  const rules = moments.flatMap(({ fired }) => fired.map(({ rule }) => rule));
  return {
    broken: moments.flatMap(({ broken }) => broken.map(({ property }) => property)),
    rules,
    calls: callsIn(moments.map(({ world }) => world)),
  };
}

testRandomRuns(
  'serves no stale read, unless backups ignore their leases,',
  RUNS.liveness,
  ({ first, last, count }) => {
    let deposed = 0;
    let stale = 0;
    for (let seed = first; seed <= last; seed++) {
      const { broken, rules, calls } = deposing(seed);
      expect(isLinearizable(calls), `seed ${seed}`).toBe(true);
      expect(broken, `seed ${seed}`).toEqual([]);
      if (rules.includes('L.3') && rules.includes('V.3')) deposed += 1;
      if (deposing(seed, ['VSW-LEASE']).broken.includes('LATEST')) stale += 1;
    }
    expect(deposed).toBeGreaterThan(count / 4);
    expect(stale).toBeGreaterThan(0);
  },
);
