import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { act, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { nodeOf } from '../../engine/world.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { tickets } from '../../protocols/tickets/tickets.ts';
import { nodeActionsOf } from './node-actions.ts';

function cluster() {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  playLines(run, ['elect S1', 'settle']);
  const menuOf = (id: string) => nodeActionsOf(run, latest(run).world, nodeOf(latest(run).world, id));
  return { run, menuOf };
}

it.each([
  ['power', ['Crash', 'Restart', 'Crash']],
  ['network', ['Isolate', 'Reconnect', 'Isolate']],
] as const)('offers to reverse the %s action', (key, labels) => {
  const { run, menuOf } = cluster();
  for (const label of labels) {
    expect(menuOf('S2')[key].label).toBe(label);
    act(run, menuOf('S2')[key].action);
  }
  expect(menuOf('S1')[key].label).toBe(labels[0]);
});

it('offers new requests at the leader, and an election at a follower', () => {
  const { run, menuOf } = cluster();
  act(run, { kind: 'hold', held: false });
  const mainOf = (id: string) => menuOf(id).others.flatMap(({ isMain, label }) => (isMain ? label : []));
  expect([mainOf('S1'), mainOf('S2')]).toEqual([
    ['Request X=1', 'Pause'],
    ['Fire election timer', 'Pause'],
  ]);
  act(run, menuOf('S1').others[0]!.action);
  expect(menuOf('S1').suggestion).toBe('X=2');
});

it('offers a customer the seat that is drawn, at each machine', () => {
  const run = startRun(tickets, setupOf(tickets, { nodes: { server: 2, client: 2 } }));
  const { world } = latest(run);
  const { others } = nodeActionsOf(run, world, world.nodes.at(-1)!);
  expect(others.filter(({ action }) => action.kind === 'command').map(({ label }) => label)).toEqual([
    'Request 12 at M1',
    'Request 12 at M2',
    'Request price+1',
  ]);
});

it('offers a paused node nothing to do but resume', () => {
  const { run, menuOf } = cluster();
  expect(menuOf('S1').resume).toBeUndefined();
  act(run, { kind: 'pause', node: 'S1' });
  expect(menuOf('S1')).toMatchObject({
    resume: { action: { kind: 'resume' } },
    others: [],
    suggestion: undefined,
  });
});
