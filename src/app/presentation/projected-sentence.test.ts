import { expect, it } from 'vitest';
import { act, advance, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { projectedSentence } from './projected-sentence.ts';

const run = startRun(
  raft,
  setupOf(raft, { nodes: { server: 3, client: 0 }, seed: 1, timeouts: { S1: [150], S2: [290], S3: [290] } }),
);
advance(run, 240);
act(run, { kind: 'hold', held: true });
act(run, { kind: 'crash', node: 'S3' });
const { branch } = run;
const last = branch.moments.length - 1;

it('names the members of a quorum that has just formed', () => {
  const won = branch.moments.findIndex(
    (_, i) => eventAt(branch, i)?.message?.body.type === 'RequestVoteReply',
  );
  expect(projectedSentence(raft, branch, 0, won)).toMatch(/^✓ .*term 1 \(S1, S[23]\)\.$/);
});

it('does not repeat an earlier event at a stop without events', () => {
  expect(projectedSentence(raft, branch, last, last)).toBe('');
});

it('does not narrate the setup', () => {
  expect(projectedSentence(raft, branch, last - 2, last - 1)).toBe('');
});

it('narrates an event that fires no rule only if it is the only event of its stop', () => {
  expect(projectedSentence(raft, branch, last - 1, last)).toMatch(/^S3 crashes/);
  expect(projectedSentence(raft, branch, 0, last)).toBe('');
});
