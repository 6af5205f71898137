import { expect, it } from 'vitest';
import { act, latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import type { Action } from '../../../engine/action.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { circlePoints } from '../../shared/drawing/geometry.ts';
import type { NetworkLayout } from './layout.ts';
import { linksOf } from './link-shape.ts';

const IDS = ['S1', 'S2', 'S3'];
function linksAfter(action: Action, ring = IDS, groups = [IDS]) {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  act(run, action);
  const places = new Map(
    circlePoints({ at: { x: 200, y: 200 }, radius: 150 }, 3).map((at, i) => [IDS[i], { at, radius: 20 }]),
  );
  const layout = { width: 400, height: 400, ring, places, captions: new Map() } as unknown as NetworkLayout;
  return linksOf(latest(run).world, layout, groups, []).map(({ key, state }) => `${key} ${state}`);
}
it('shows which links end at a crashed node, and in which direction a link is cut', () => {
  expect(linksAfter({ kind: 'crash', node: 'S3' })).toEqual(['S1 S2 open', 'S1 S3 down', 'S2 S3 down']);
  expect(
    linksAfter({
      kind: 'cut',
      links: [
        ['S1', 'S2'],
        ['S3', 'S1'],
        ['S2', 'S3'],
        ['S3', 'S2'],
      ],
    }),
  ).toEqual(['S1 S2 cut-there', 'S1 S3 cut-back', 'S2 S3 cut']);
});

it('leaves out links across a partition, and idle links outside the ring', () => {
  expect(
    linksAfter(
      {
        kind: 'cut',
        links: [
          ['S1', 'S3'],
          ['S3', 'S1'],
          ['S2', 'S3'],
          ['S3', 'S2'],
        ],
      },
      IDS,
      [['S1', 'S2'], ['S3']],
    ),
  ).toEqual(['S1 S2 open']);
  expect(linksAfter({ kind: 'fire', node: 'S2', timer: 'election' }, [])).toEqual([
    'S1 S2 open',
    'S2 S3 open',
  ]);
});
