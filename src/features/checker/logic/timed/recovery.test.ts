import { expect, it } from 'vitest';
import type { Action } from '../../../../engine/action.ts';
import { clockRateOf, isActive } from '../../../../engine/node-faults.ts';
import { isCut } from '../../../../engine/world.ts';
import { raft } from '../../../../protocols/raft/raft.ts';
import { act, latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { type LastingFault, recoveryOf } from './recovery.ts';
import { shortened } from './timed-run.ts';

const FAULTS: readonly Action[] = [
  { kind: 'crash', node: 'S1' },
  { kind: 'pause', node: 'S2' },
  { kind: 'clock', node: 'S3', rate: 2 },
  { kind: 'cut', links: [['S1', 'S2']] },
  { kind: 'network', loss: 0.5 },
];

function recovered(lasting?: LastingFault) {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  for (const action of FAULTS) act(run, action);
  for (const action of recoveryOf(latest(run).world, lasting)) act(run, action);
  return latest(run).world;
}

it('ends every fault', () => {
  const world = recovered();
  expect(world.nodes.map((node) => [isActive(node), clockRateOf(node)])).toEqual(Array(3).fill([true, 1]));
  expect([world.held, world.network.loss, isCut(world, 'S1', 'S2')]).toEqual([false, 0, false]);
  expect(recoveryOf(world, undefined)).toEqual([]);
});

it('leaves only the fault that is meant to last', () => {
  const down = (node: string) =>
    recovered({ kind: 'crashed node', node }).nodes.flatMap(({ id, up }) => (up ? [] : id));
  expect([down('S1'), down('S3')]).toEqual([['S1'], ['S3']]);
  const world = recovered({ kind: 'partial partition', links: [['S2', 'S3']] });
  expect([isCut(world, 'S1', 'S2'), isCut(world, 'S2', 'S3')]).toEqual([false, true]);
  expect(recovered({ kind: 'slow network', latencyMin: 70, latencyMax: 90 }).network).toMatchObject({
    latencyMax: 90,
  });
});

it('shortens a plan to the steps that matter, unless the time is up', () => {
  const plan = Array.from({ length: 20 }, (_, i) => i);
  const attempt = (fewer: readonly number[]) =>
    [0, 7, 19].every((step) => fewer.includes(step)) ? fewer : undefined;
  expect(shortened(plan, attempt, () => true)).toEqual([0, 7, 19]);
  expect(shortened(plan, attempt, () => false)).toEqual(plan);
});
