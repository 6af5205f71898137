// @module-tag slow
// @module-tag search
import { expect, it } from 'vitest';
import { writeModel } from '../../src/features/checker/logic/models.ts';
import { RandomSearch } from '../../src/features/checker/logic/random/random-search.ts';
import { monitored, withLemmas } from '../../src/simulator/drivers/monitor.ts';
import { latest } from '../../src/simulator/drivers/run.ts';
import { shrink } from '../../src/simulator/drivers/shrink.ts';
import { openRun } from '../../src/playback/lab/open-run.ts';
import { mutantOf } from './mutant.ts';
import { mutations } from './tuning/index.ts';

/** Searches the cluster of a mutation's witness, and returns the property that the last run violated with its actions. */
async function searched(id: string, maxRuns: number) {
  const mutation = mutations.find((one) => one.id === id)!;
  const protocol = await withLemmas(await mutantOf(mutation));
  const start = writeModel(protocol, mutation.witness.nodes, mutation.witness.options ?? {});
  const origin = {
    start,
    from: latest(monitored(openRun(protocol, { protocol: protocol.id, ...start }).run)),
  };
  const search = new RandomSearch(protocol, [], () => true, 1);
  let { trial } = search.run(() => origin);
  while (trial.violated === undefined && search.runs < maxRuns) ({ trial } = search.run(() => origin));
  return { protocol, from: origin.from, violated: trial.violated, actions: trial.actions() };
}

async function expectFound(id: string, maxRuns: number) {
  const { protocol, from, violated, actions } = await searched(id, maxRuns);
  expect(Object.keys(protocol.properties)).toContain(violated);
  // A run may take steps back or rewrite its past. Shortening throws unless its actions still replay the violation.
  expect(shrink(protocol, from, actions, violated!).length).toBeLessThanOrEqual(actions.length);
}

it.each([
  ['repeats a reply', 'multi-paxos-repeated-promise', 10_000],
  ['asks a deposed leader', 'raft-read-confirmed-by-earlier-round', 10_000],
  ['restarts a whole quorum', 'pbft-certificates-not-on-disk', 10_000],
  ['elects a deposed leader again', 'vr-acknowledgments-kept', 1_000],
  ['delivers a message of an earlier epoch', 'vr-stale-prepare-ok', 1_000],
  ['cuts an election short', 'multi-paxos-stale-accepted', 1_000],
  ['follows up a wrong step', 'raft-stale-append-reply', 1_000],
  ['asks a replica that is behind', 'raft-follower-read-does-not-wait', 1_000],
  ['lets a Byzantine leader equivocate', 'pbft-prepare-of-primary-counts', 1_000],
])('random search %s, and so finds %s', (_, id, maxRuns) => expectFound(id, maxRuns), 600_000);

it.each([
  ['raft-configuration-not-rolled-back', 3_000],
  ['pbft-prepares-during-view-change', 1_000],
  ['pbft-view-changes-of-another-view', 1_000],
])('random search finds %s within %i runs', (id, maxRuns) => expectFound(id, maxRuns), 600_000);

it('random search finds the same run again with the same seed', async () => {
  const first = await searched('vr-stale-prepare-ok', 1_000);
  expect((await searched('vr-stale-prepare-ok', 1_000)).actions).toEqual(first.actions);
}, 600_000);
