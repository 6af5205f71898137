/** Leases are safe under any delays, restarts, transfers and membership changes, as long as clocks are exact. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { callsIn, isLinearizable } from '../../tools/testing/client-history.ts';
import { RUNS, testRandomRuns } from '../../tools/testing/random-runs.ts';
import { timedRun } from '../../tools/testing/timed-runs.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { latest, type Run } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import type { Protocol } from '../engine/protocol.ts';
import type { Node, Options } from '../engine/world.ts';
import { raft } from './raft/raft.ts';
import type { ServerState } from './raft/state.ts';
import type { ReplicaState } from './vr/state.ts';
import { vr } from './vr/vr.ts';

interface Subject {
  readonly protocol: Protocol;
  /** Overrides the mixed options. */
  readonly options: (seed: number) => Options;
  /** The rule that makes a leader, and the rule that serves a read under a lease. */
  readonly elects: string;
  readonly serves: string;
  /** The switch that makes followers disregard the lease. */
  readonly disloyal: string;
  /** A number that grows with each new leader. */
  readonly epochOf: (node: Node) => number;
}

const subjects: readonly Subject[] = [
  {
    protocol: raft,
    // Nothing stops a user from setting the maximum election timeout below the minimum.
    options: (seed) => ({ sessions: 0, electionMax: seed % 8 === 0 ? 80 : 300 }),
    elects: 'SRV.C2w',
    serves: 'RD.3',
    disloyal: 'SW-RV3',
    epochOf: ({ state }) => (state as ServerState).currentTerm,
  },
  {
    protocol: vr,
    options: () => ({ answers: 'commit' }),
    elects: 'V.3',
    serves: 'L.3',
    disloyal: 'VSW-LEASE',
    epochOf: ({ state }) => (state as ReplicaState).epoch * 1000 + (state as ReplicaState).view,
  },
];

/** In virtual ms. */
const DURATION = 3_000;

function runOf({ protocol, options }: Subject, seed: number, off?: string): Run {
  const setup = setupOf(protocol, {
    nodes: { server: seed % 3 === 0 ? 5 : 3, client: 3 },
    seed,
    options: { ...mixedOptions(protocol, seed), lease: 100, clientRetry: 100, ...options(seed) },
    network: { latencyMin: 1, latencyMax: 8, duplication: 0.02 },
  });
  return timedRun(protocol, setup, DURATION, off);
}

/**
 * The first moment at which a lease runs although a later leader has been elected. A stale read also needs a write
 * and a read at just the right time, so this finds a flaw in far fewer runs.
 */
function brokenLease({ elects, epochOf }: Subject, { branch }: Run): string | undefined {
  let newest = 0;
  for (const { world, fired } of branch.moments) {
    const winner = fired.find(({ rule }) => rule === elects)?.node;
    if (winner) newest = Math.max(newest, epochOf(world.nodes.find(({ id }) => id === winner)!));
    const holder = world.nodes.find((node) => node.timers.lease && epochOf(node) < newest);
    if (holder) return `${holder.id} still holds a lease at ${Math.round(world.now)} ms`;
  }
  return undefined;
}

const timesFired = ({ branch }: Run, id: string): number =>
  branch.moments.filter(({ fired }) => fired.some(({ rule }) => rule === id)).length;

describe.each(subjects)('$protocol.title', (subject) => {
  testRandomRuns(
    'elects no leader during a lease and serves no stale read',
    RUNS.leases,
    ({ first, last }) => {
      const failures: string[] = [];
      let contested = 0;
      for (let seed = first; seed <= last; seed++) {
        const run = runOf(subject, seed);
        const failure =
          brokenLease(subject, run) ??
          latest(run).broken[0]?.says ??
          (isLinearizable(callsIn(run.branch.moments.map(({ world }) => world)))
            ? undefined
            : 'not linearizable');
        if (failure) failures.push(`seed ${seed}: ${failure}`);
        if (timesFired(run, subject.serves) > 0 && timesFired(run, subject.elects) > 1) contested += 1;
      }
      expect(failures).toEqual([]);
      // A run proves little unless leases are used and the leader changes.
      expect(contested).toBeGreaterThan((last - first) / 5);
    },
  );

  it(`elects a leader during a lease without ${subject.disloyal}`, () => {
    const seeds = Array.from({ length: 200 }, (_, i) => i + 1);
    expect(seeds.some((seed) => brokenLease(subject, runOf(subject, seed, subject.disloyal)))).toBe(true);
  });
});
