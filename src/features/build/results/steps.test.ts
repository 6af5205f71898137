import { expect, it } from 'vitest';
import { nativeProgram } from '../../../../tools/exercises/sample-programs.ts';
import { act, latest } from '../../../simulator/drivers/run.ts';
import { raft } from '../logic/raft/raft.ts';
import { startOf } from '../logic/testing/cluster.ts';
import { stepsOf } from './steps.ts';

it('shows what each handler received, changed and sent, and marks one that changed nothing', () => {
  const run = startOf(raft.protocol(nativeProgram(raft.stages[0]!.reference), 1), 3, 1);
  act(run, { kind: 'fire', node: 'S1', timer: 'election' });
  const toS2 = () => latest(run).world.inFlight.find(({ to }) => to === 'S2')!.id;
  act(run, { kind: 'duplicate', message: toS2() });
  for (let copies = 0; copies < 2; copies++) act(run, { kind: 'deliver', message: toS2() });
  const [timeout, , vote, repeated] = stepsOf(run).slice(-4);
  expect(timeout!.changes).toContainEqual({ name: 'currentTerm', before: '0', after: '1' });
  expect(timeout!.calls.map(([what]) => what)).toEqual(['to S2 and S3', 'sets timer']);
  expect(vote!.calls).toEqual(
    expect.arrayContaining([
      ['from S1', expect.stringMatching(/^RequestVote \{/)],
      ['to S1', expect.stringMatching(/^RequestVoteReply \{/)],
    ]),
  );
  expect([vote, repeated]).toMatchObject([
    { node: 'S2', exchange: 'from S1, answers yes', isRoutine: false },
    { changes: [], isRoutine: true },
  ]);
});

it('says when a field was persisted before its last change', () => {
  const source = raft.stages[5]!.reference.replace(/(s\.votedFor = from;)\s*save\(node\);/, '$1');
  const run = startOf(raft.protocol(nativeProgram(source), 6), 3, 1);
  act(run, { kind: 'fire', node: 'S1', timer: 'election' });
  act(run, { kind: 'deliver', message: latest(run).world.inFlight[0]!.id });
  expect(stepsOf(run).at(-1)!.calls).toContainEqual([
    'persists',
    'currentTerm, votedFor (while it was null), log',
  ]);
});

it('says at a restart what the crash has cost', () => {
  const restartOfVoter = (source: string) => {
    const run = startOf(raft.protocol(nativeProgram(source), 6), 3, 1);
    act(run, { kind: 'fire', node: 'S1', timer: 'election' });
    const { id: message, to: node } = latest(run).world.inFlight[0]!;
    act(run, { kind: 'deliver', message });
    act(run, { kind: 'crash', node });
    act(run, { kind: 'crash', node: 'S1' });
    act(run, { kind: 'restart', node });
    return stepsOf(run).at(-1)!;
  };
  const { reference } = raft.stages[5]!;
  expect(restartOfVoter(reference).says).toContain('It has lost nothing.');
  const { says, changes } = restartOfVoter(reference.replace(/(s\.votedFor = from;)\s*save\(node\);/, '$1'));
  expect(says).toContain('It has lost its latest votedFor.');
  expect(changes).toEqual([{ name: 'votedFor', before: 'S1', after: 'null' }]);
});
