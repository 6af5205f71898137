import { expect, it } from 'vitest';
import { raft } from '../../../../protocols/raft/raft.ts';
import { playLines } from '../../../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import {
  drawGroup,
  groupWithout,
  highestCommit,
  holdersOf,
  leadersByEpoch,
  ledEpochOf,
  replicasOf,
} from './phase-groups.ts';
import { Rng } from '../rng.ts';

function worldAfter(...lines: readonly string[]) {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 5, client: 1 }, held: true }));
  playLines(run, lines);
  return latest(run).world;
}
it('leaves out the first avoided replicas, as far as a majority remains', () => {
  const world = worldAfter();
  const serversWithout = (kept?: string) =>
    groupWithout(['S2', undefined, 'S4', 'S1'], world, new Rng(1), kept).filter((id) => id.startsWith('S'));
  expect(replicasOf(world)).toEqual(['S1', 'S2', 'S3', 'S4', 'S5']);
  expect(serversWithout()).toEqual(['S1', 'S3', 'S5']);
  expect(serversWithout('S2')).toEqual(['S2', 'S3', 'S5']);
});

it('usually draws a bare majority, and takes an avoided replica last', () => {
  const [world, rng] = [worldAfter(), new Rng(1)];
  const groups = Array.from({ length: 100 }, () =>
    drawGroup(world, rng, ['S1']).filter((id) => id.startsWith('S')),
  );
  expect(groups.filter(({ length }) => length === 3).length).toBeGreaterThan(50);
  expect(groups.filter((group) => group.includes('S1') && group.length < 5)).toEqual([]);
});

it('finds who has committed most, and who else stores that entry', () => {
  const world = worldAfter('crash S5', 'elect S2', 'settle', 'write X=1 to S2', 'settle');
  expect(highestCommit(raft, world).node).toBe('S2');
  expect(holdersOf(raft, world, 'S2')).toEqual(['S1', 'S3', 'S4']);
  expect(holdersOf(raft, world, 'S5')).toEqual([]);
});

it('lists a deposed leader before its successor', () => {
  const world = worldAfter('elect S2', 'settle', 'partition S2 | S1 S3 S4 S5', 'elect S1');
  expect(leadersByEpoch(raft, world)).toEqual(['S2', 'S1']);
  expect([[], ['S2'], ['S1', 'S2']].map((ids) => ledEpochOf(raft, world, ids))).toEqual([-1, 1, 2]);
});
