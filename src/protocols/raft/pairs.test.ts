/** Every pair of Raft's extensions, in timed random runs with membership changes, transfers and snapshots on request. */
// @module-tag slow: it makes several runs for each pair.
// @module-tag search
import { expect, it } from 'vitest';
import { RUNS } from '../../../tools/testing/random-runs.ts';
import { DEADLINE } from '../../../tools/testing/recovery.ts';
import { timedRun } from '../../../tools/testing/timed-runs.ts';
import { act, latest, tick } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Options } from '../../engine/world.ts';
import { raft } from './raft.ts';

const EXTENSIONS: readonly Options[] = [
  { noop: true },
  { preVote: true },
  { sticky: true },
  { checkQuorum: true },
  { reads: 'read-index' },
  { followerReads: true },
  { lease: 80 },
  { snapshotEvery: 1, chunk: 1 },
  { sessions: 1 },
  { membership: 'single' },
  { catchUp: false },
  { batch: 1, repair: 'both-search' },
];

/** Servers, and how many of them are members at first. */
const CLUSTERS = [
  [2, 2],
  [2, 1],
  [3, 3],
  [4, 3],
  [5, 3],
] as const;

const RUNS_PER_PAIR = Math.ceil(RUNS.safety.all / 200);

const pairs = EXTENSIONS.flatMap((one, i) => EXTENSIONS.slice(0, i).map((other) => ({ ...other, ...one })));

it.each(pairs.map((options, n) => [options, n] as const))(
  '%j violates nothing, and answers every client once the faults end',
  (options, n) => {
    for (let i = 0; i < RUNS_PER_PAIR; i++) {
      const [server, voters] = CLUSTERS[i % CLUSTERS.length]!;
      const seed = 1 + n + i * pairs.length;
      const nodes = { server, client: 2 };
      const run = timedRun(raft, setupOf(raft, { nodes, seed, options: { ...options, voters } }), 2000);
      const world = () => latest(run).world;
      act(run, { kind: 'heal' });
      act(run, { kind: 'command', node: 'C1', command: 'Z=1' });
      const deadline = world().now + DEADLINE;
      while (raft.waiting!(world()).length > 0 && tick(run, deadline));
      expect(latest(run).broken, `seed ${seed}`).toEqual([]);
      if (!raft.mayStall!(world())) expect(raft.waiting!(world()), `seed ${seed}`).toEqual([]);
    }
  },
);
