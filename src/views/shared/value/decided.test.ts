import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { act, advance, latest, type Run, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { multiPaxos } from '../../../protocols/multi-paxos/multi-paxos.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { playLines, readScene, runOf, sceneFiles } from '../../../../tools/testing/scenes.ts';

const protocols = await allProtocols();

/** A run with one completed client request. */
function written(protocol: Protocol): Run {
  const run = startRun(protocol, setupOf(protocol, { nodes: { server: 3, client: 1 }, seed: 42 }));
  advance(run, 1000);
  act(run, { kind: 'command', node: 'C1', command: 'X=3' });
  advance(run, 2000);
  return run;
}

const decided = ({ viewModel }: Protocol, { world, history }: Moment): number =>
  viewModel.decided!(world, history).through;
const known = ({ viewModel }: Protocol, { world }: Moment): number =>
  Math.max(...world.nodes.map((node) => viewModel.log(node)?.commit ?? 0));

it('in Multi-Paxos a slot is decided once a quorum has accepted, before any node knows', () => {
  const { branch } = written(multiPaxos);
  const ahead = branch.moments.map((moment) => decided(multiPaxos, moment) - known(multiPaxos, moment));
  expect(new Set(ahead)).toEqual(new Set([0, 1]));
});

it('in Raft an entry stays committed after every node that knew has crashed', () => {
  const run = written(raft);
  const through = decided(raft, latest(run));
  expect(through).toBeGreaterThan(0);
  for (const node of ['S1', 'S2', 'S3']) act(run, { kind: 'crash', node });
  expect(known(raft, latest(run))).toBe(0);
  expect(decided(raft, latest(run))).toBe(through);
  const { world, history } = latest(run);
  expect(raft.viewModel.decided!(world, history).at(through)).toMatchObject({ text: 'X=3', repliedTo: 'C1' });
});

it('in Raft an entry is committed once its leader has replicated it on a majority, before any reply arrives', () => {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 5 } }));
  playLines(run, ['hold timers', 'elect S1', 'settle', 'write X=1 to S1', 'deliver AppendEntries S1->S2']);
  expect(decided(raft, latest(run))).toBe(0);
  playLines(run, ['deliver AppendEntries S1->S3']);
  expect([decided(raft, latest(run)), known(raft, latest(run))]).toEqual([1, 0]);
});

describe('a decided entry is struck out', () => {
  const lostIn = ({ viewModel }: Protocol, { world, history }: Moment): readonly number[] => {
    const common = viewModel.decided!(world, history);
    return Array.from({ length: common.through }, (_, i) => i + 1).filter((place) => common.at(place)?.lost);
  };
  const scenes = sceneFiles().map((file) => readScene(file, readFileSync(file, 'utf8'), protocols));

  it('permanently if it is overwritten, as in Figure 8 without the commit rule', () => {
    const scene = scenes.find(({ off }) => off === 'SW-COMMIT-TERM')!;
    const lost = runOf(scene).branch.moments.map((moment) => lostIn(scene.protocol, moment));
    expect(lost[0]).toEqual([]);
    expect(lost.at(-1)).toEqual([1]);
    for (const [i, places] of lost.entries())
      expect(places.length).toBeGreaterThanOrEqual(lost[i - 1]?.length ?? 0);
  });

  it('only in scenes that violate a property', () => {
    for (const scene of scenes) {
      if (!scene.protocol.viewModel.decided) continue;
      const moment = latest(runOf(scene));
      if (moment.broken.length === 0) expect(lostIn(scene.protocol, moment), scene.file).toEqual([]);
    }
  });
});
