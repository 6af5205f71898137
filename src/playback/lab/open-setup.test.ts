import { expect, test } from 'vitest';
import { atOnce } from '../../simulator/drivers/replay.ts';
import { act, advance, latest } from '../../simulator/drivers/run.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { commonQuorum } from '../../engine/quorum.ts';
import { writeProtocolOptions } from '../player/scenario.ts';
import { allProtocols, protocolCalled } from '../../protocols/index.ts';
import { pbft } from '../../protocols/pbft/pbft.ts';
import { raftStates } from '../../protocols/raft/states/model.ts';
import { questionsAt } from '../../features/lab-setup/ask/questions.ts';
import { openingLab, startingWorld } from '../../app/lab/open-lab.ts';
import { type OpenRun, openRun } from './open-run.ts';
import { draftOf, networkOptionsOf, networkProblem, startOptionsOf } from '../../features/lab-setup/draft.ts';
import { cutsOf } from './network-options.ts';

const raft = (await protocolCalled('raft'))!;
const vr = (await protocolCalled('vr'))!;

const open = (protocol: Protocol, options: string): OpenRun =>
  openRun(protocol, { protocol: protocol.id, scenario: '', options, userActions: '' });

test('a link carries the state, the options and the network', () => {
  const text = 'preVote:true,lab.state:3/3_3_4;6/-,lab.latency:5-9,lab.loss:0.1,lab.cut:S1>S2';
  const { run, warnings, scenario, options } = open(raft, text);
  const { world } = latest(run);
  expect(warnings).toEqual([]);
  expect(raftStates.gridOf(world)[1]).toEqual(['3 3 4', '6', '', '', '']);
  expect(world.network).toEqual({ latencyMin: 5, latencyMax: 9, loss: 0.1, duplication: 0 });
  expect(cutsOf(world)).toEqual(['S1>S2']);
  expect(writeProtocolOptions(raft, scenario, options)).toBe(text);
});

test.each([', ', ' ,', ': ', ' : '])('a link’s options may be typed with %j', (typed) => {
  const text = 'preVote:true,checkQuorum:true,lab.latency:5-9,lab.loss:0.1,lab.cut:S1>S2';
  const { warnings, options } = open(raft, text.replaceAll(typed.trim(), typed));
  expect([warnings, options]).toEqual([[], open(raft, text).options]);
});

test.each<readonly [string, Protocol, string]>([
  ['lab.state:1/x/1', raft, 'Log of S2'],
  ['lab.state:1;2;3/1/1', raft, 'Status of S1'],
  ['lab.state:1;2;;S4/1/1', raft, 'votedFor of S1'],
  ['lab.state:1;2;;;1;1/1/1', raft, 'commitIndex of S1'],
  ['lab.state:1_1/1_2/1_3', raft, 'set directly'],
  ['lab.state:0_0;0/0_1;1/0_0;0', vr, 'Durability'],
  ['client:-99999999,lab.state:0/0/0', vr, '1 to 9 clients'],
  ['lab.state:1/1/1/1', pbft, 'cannot be entered for PBFT'],
  ['lab.latency:9-5', raft, 'latency must be a range'],
  ['lab.loss:2', raft, 'between 0 and 1'],
  ['lab.cut:S1>S9', raft, 'not a link'],
])('%s opens with a warning', (options, protocol, warning) => {
  expect(open(protocol, options).warnings.join(' ')).toContain(warning);
});

test('an untouched form reproduces every scenario', async () => {
  for (const protocol of Object.values(await allProtocols()))
    for (const scenario of protocol.scenarios) {
      const lab = atOnce(
        openingLab(protocol, {
          page: 'lab',
          protocol: protocol.id,
          scenario: scenario.id,
          options: '',
          userActions: '',
        }),
      );
      const draft = draftOf(lab, startingWorld(lab));
      const start = startOptionsOf(protocol, draft);
      const name = `${protocol.id}/${scenario.id}`;
      expect(start, name).toBeDefined();
      expect(
        networkProblem(draft.network, 'latencyMin') ?? networkProblem(draft.network, 'latencyMax'),
        name,
      ).toBeUndefined();
      expect(
        writeProtocolOptions(protocol, scenario, {
          ...start,
          ...networkOptionsOf(draft, lab.player.moment().world),
        }),
        name,
      ).toBe(writeProtocolOptions(protocol, scenario, lab.options));
    }
});

test('nothing is called committed in a state that was set directly, or answered with a rule off', () => {
  const { run, start } = open(raft, 'lab.state:1_1;1/1_1;1/1_2');
  expect(JSON.stringify(questionsAt(raftStates, run, start))).not.toContain('Leader Completeness');
  act(run, { kind: 'switch', rule: 'SW-UPTODATE', on: false });
  expect(questionsAt(raftStates, run, start + 1)).toContain('every rule is on');
});

test.each([
  [4, 1],
  [5, 1],
  [6, 1],
  [7, 2],
  [8, 2],
  [9, 2],
  [10, 3],
])('PBFT with %i replicas tolerates %i faults', (n, f) => {
  const waitingAfter = (crashes: number): readonly string[] => {
    const { run } = open(pbft, `server:${n}`);
    for (let i = 1; i <= crashes; i++) act(run, { kind: 'crash', node: `S${i}` });
    advance(run, 10_000, 5000);
    return pbft.waiting!(latest(run).world);
  };
  expect(waitingAfter(f)).toEqual([]);
  expect(waitingAfter(f + 1)).toEqual(['C1']);

  // f replicas equivocate between two halves of the others. Quorums of 2f + 1 would commit both requests unless n = 3f + 1.
  const { run } = open(pbft, `server:${n}`);
  const half = Array.from({ length: Math.floor((n - f) / 2) }, (_, i) => `S${n - i}`).toReversed();
  for (let i = 1; i <= f; i++)
    act(run, { kind: 'turn', node: `S${i}`, way: `equivocates to ${half.join(' ')} C2` });
  act(run, { kind: 'command', node: 'C2', command: 'X=2' });
  advance(run, 1000, 3000);
  expect(latest(run).broken).toEqual([]);
  expect(commonQuorum(run.protocol, latest(run).world)?.needed).toBe(n - f);
});
