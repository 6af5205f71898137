import { expect, it } from 'vitest';
import { callsIn, isLinearizable } from '../../../tools/testing/client-history.ts';
import { playLines, runOf, scenesOf } from '../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Body } from '../../engine/world.ts';
import type { ClientReply } from '../kit/client.ts';
import { vr } from './vr.ts';

it('reports an acknowledged write that is never executed, if the client counts replies across views', () => {
  const client = vr.kinds.client!;
  const rule = client.rules['CL.2']!;
  const stimulus = { ...rule.stimulus, same: (reply: Body) => (reply as ClientReply).response };
  const kinds = {
    ...vr.kinds,
    client: { ...client, rules: { ...client.rules, 'CL.2': { ...rule, stimulus } } },
  };
  const scene = scenesOf(vr).find(({ file }) => file.includes('replies-from-two-views'))!;
  const run = runOf({ ...scene, protocol: { ...vr, kinds } });
  expect(latest(run).broken).toMatchObject([
    {
      property: 'TOLD',
      says: 'X=1 was acknowledged to C1, but S1 executes the later request X? without it.',
    },
    {
      property: 'LATEST',
      says: 'C2 accepts a stale read (X is not set): X=1 was acknowledged to C1 before the read began.',
    },
  ]);
  expect(isLinearizable(callsIn(run.branch.moments.map(({ world }) => world)))).toBe(false);
});

it('shows an operation as committed once a quorum holds it in one view, and never retracts that', () => {
  const run = startRun(vr, setupOf(vr, { nodes: { server: 3, client: 1 }, held: true }));
  const committedAfter = (...lines: string[]): number => {
    playLines(run, lines);
    return vr.viewModel.decided!(latest(run).world, latest(run).history).through;
  };
  expect(committedAfter('submit a to C1', 'S1 hears ClientRequest from C1')).toBe(0);
  expect(committedAfter('S2 hears Prepare from S1', '? commit-number of S1 is 0')).toBe(1);
  expect(committedAfter('crash S1')).toBe(1);
});

it('shows a refused reconfiguration as refused, not as done', () => {
  const run = startRun(vr, setupOf(vr, { nodes: { server: 3, client: 1 }, held: true }));
  playLines(run, ['submit members=S1 to C1', 'settle']);
  const { world, message } = latest(run);
  expect(vr.viewModel.messageDisplay(message!, world).label).toBe('refused');
  expect(vr.viewModel.nodeDisplay(world.nodes.at(-1)!, world).badge).toBe('refused');
});
