import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { lemmaSet, type NodeStep } from '../../engine/lemma.ts';
import { raft } from '../../protocols/raft/raft.ts';
import type { ServerState } from '../../protocols/raft/state.ts';
import { monitored, withLemmas } from './monitor.ts';
import { act, forkRun, latest, startRun } from './run.ts';
import { setupOf } from './setup.ts';

const checked = await withLemmas(raft);
const begin = (protocol = checked) =>
  monitored(startRun(protocol, setupOf(protocol, { nodes: { server: 3 }, held: true })));
const unsaved = { kind: 'switch', rule: 'SW-VOTE-DISK', on: false } as const;

it('shows each rule that a condition triggers as a step of its own, with what that rule sent', () => {
  const steps: NodeStep[] = [];
  const lemmas = lemmaSet({ observe: (step) => steps.push(step), start: () => 0, next: () => 0, all: {} });
  playLines(begin({ ...raft, lemmas }), [
    'timeout S1',
    'deliver RequestVote S1->S2',
    'deliver RequestVoteReply S2->S1',
    'crash S1',
  ]);
  expect(
    steps.map(({ at, node, cause, after, sent }) =>
      [at, node, cause, (after as ServerState).role, sent.length].join(' '),
    ),
  ).toEqual([
    '1 S1 timer candidate 2',
    '2 S2 message follower 1',
    '3 S1 message candidate 0',
    '3 S1 condition leader 0',
    '3 S1 condition leader 2',
    '4 S1 crash follower 0',
  ]);
  expect(steps[3]!.saved()).toMatchObject({ role: 'follower', votedFor: 'S1' });
  expect(steps[5]!.receivedBy('S1', 'RequestVoteReply').newest).toMatchObject({ at: 3, from: 'S2' });
  expect(steps[0]!.sentBy('S1', 'AppendEntries').newest).toBeUndefined();
});

it('keeps the first breach of a lemma, only in its own branch, and until a reset', () => {
  const run = begin();
  const fork = forkRun(run, 0, 1);
  act(run, unsaved);
  for (const one of [run, fork]) playLines(one, ['timeout S1', 'timeout S2']);
  expect(latest(run).monitor!.wrong).toMatchObject([{ lemma: 'vote-is-saved', node: 'S1', at: 2 }]);
  expect(latest(run).broken).toEqual([]);
  expect(latest(fork).monitor!.wrong).toEqual([]);
  expect(act(run, { kind: 'again' }).monitor!.wrong).toEqual([]);
});

it.each([
  { kind: 'given', node: 'S3', text: 'follower term 3 : 1 2' },
  { kind: 'turn', node: 'S3', way: 'stays silent' },
] as const)('blames nobody after a $kind, which the proof excludes', (action) => {
  const run = begin();
  act(run, unsaved);
  act(run, action);
  playLines(run, ['timeout S1']);
  expect(latest(run).monitor).toMatchObject({ applies: false, wrong: [] });
});
