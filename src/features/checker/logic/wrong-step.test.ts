/** A search reports the cause of a failure, and goes on from there to harm. */
import { expect, it } from 'vitest';
import { outcomeOf } from '../../../../tools/testing/models/harness.ts';
import { withLemmas } from '../../../simulator/drivers/monitor.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { openRun } from '../../../playback/lab/open-run.ts';
import { raft as plain } from '../../../protocols/raft/raft.ts';
import type { Search, Start } from './search.ts';

const raft = await withLemmas(plain);
const open = (start: Start) => openRun(raft, { protocol: 'raft', ...start }).run;
const search = (given: Partial<Search>) => outcomeOf(raft, open, { search: 'random', seconds: 20, ...given });

it.each(['random', 'exhaustive'] as const)(
  'names the first wrong step of a counterexample of %s search',
  (kind) => {
    const { found, suspect } = search({ off: ['SW-VOTE1'], seek: ['I1'], search: kind });
    const { lemma, at, node, evidence } = found!.wrongStep!;
    const { moments } = open(found!.start).branch;
    expect([found!.property, lemma, suspect]).toEqual(['I1', 'vote-is-kept', undefined]);
    expect(moments[at]!.message).toMatchObject({ to: node, body: { type: 'RequestVote' } });
    expect(moments[evidence[0]!.at]!.fired[0]!.node).toBe(node);
    expect(at).toBeLessThan(moments.length - 1);
  },
);

it('goes on from a forgotten vote, past the second vote, to two leaders', { tags: 'slow' }, () => {
  const { found } = search({ off: ['SW-VOTE-DISK'], search: 'both', seconds: 2_000, states: 30_000 });
  expect(found).toMatchObject({ property: 'I1', wrongStep: { lemma: 'vote-is-saved' } });
  expect(found).not.toHaveProperty('auxiliary');
});

it('still reports an auxiliary invariant as violated if no harm follows', () => {
  // Reads go through the log here, so none can be stale.
  const { found, ending } = search({ off: ['SW-VOTE1'], seek: ['I6', 'I13'], seconds: 3 });
  expect(found).toMatchObject({ property: 'I6', auxiliary: true });
  expect(ending).toBe('found');
});

it('reports a wrong step without harm as a suspect, whose link replays it', () => {
  const { found, suspect, ending } = search({ off: ['SW-VOTE-DISK'], seek: ['I13'], seconds: 1 });
  expect([found, ending]).toEqual([undefined, 'time']);
  expect(suspect).toMatchObject({ property: 'vote-is-saved', length: 1, independent: false });
  expect(latest(open(suspect!.start))).toMatchObject({ index: suspect!.wrongStep!.at, broken: [] });
});
