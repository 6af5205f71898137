import { expect, it } from 'vitest';
import { latest, startRun } from '../drivers/run.ts';
import { setupOf } from '../drivers/setup.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { playLines } from '../../../tools/testing/scenes.ts';
import { highestEpoch, leaderOf, serversOf, timeScale } from './time-scale.ts';

it('takes the longest timeout as the scale, unless the network is slower', () => {
  const scaleWith = (latencyMax: number) =>
    timeScale(
      raft,
      latest(startRun(raft, setupOf(raft, { nodes: { server: 3 }, network: { latencyMax } }))).world,
    );
  expect([scaleWith(20), scaleWith(1000)]).toEqual([300, 4000]);
});

it('names the running leader of the highest term', () => {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 1 }, held: true }));
  expect(leaderOf(raft, latest(run).world)).toBeUndefined();
  playLines(run, ['elect S2', 'settle', 'partition S2 | S1 S3', 'elect S1']);
  expect(leaderOf(raft, latest(run).world)).toEqual({ id: 'S1', epoch: 2 });
  playLines(run, ['crash S1']);
  const { world } = latest(run);
  expect(leaderOf(raft, world)).toEqual({ id: 'S2', epoch: 1 });
  expect(highestEpoch(raft, world)).toBe(2);
  expect(serversOf(world)).toEqual(['S1', 'S2', 'S3']);
});
