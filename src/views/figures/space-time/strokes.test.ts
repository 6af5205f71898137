import { expect, it } from 'vitest';
import { startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { playLines } from '../../../../tools/testing/scenes.ts';
import type { SpaceTimeFrame } from './frame.ts';
import { strokesOf } from './strokes.ts';

const frame = { top: 0, bottom: 100, rows: [{ y: 10 }, { y: 50 }, { y: 90 }] } as unknown as SpaceTimeFrame;
/** S1 asks for votes at 0 ms. Every message takes 10 ms, and a millisecond is 2 px. */
function strokesAfter(lines: readonly string[], to: number, limit = 99) {
  const run = startRun(
    raft,
    setupOf(raft, { nodes: { server: 3 }, held: true, network: { latencyMin: 10, latencyMax: 10 } }),
  );
  playLines(run, lines);
  return strokesOf(run.branch, raft.viewModel, { from: 0, to }, 2, frame, limit);
}
const CAMPAIGN = ['fire election of S1', 'settle'];

it('draws a message from its sender to its receiver, also while it is in flight', () => {
  const { count, batches, crosses, undeliverable } = strokesAfter(CAMPAIGN, 5);
  expect([count, crosses, undeliverable]).toEqual([2, '', '']);
  expect(batches).toMatchObject([{ quiet: false, d: 'M0 10L20 50M0 10L20 90' }]);
});

it('paints replies below requests, and crosses a message that reached a crashed node', () => {
  const { count, batches, crosses, undeliverable } = strokesAfter(['crash S3', ...CAMPAIGN], 15);
  expect(batches).toMatchObject([{ quiet: true, d: 'M20 50L40 10' }, { quiet: false }]);
  expect([count, crosses]).toEqual([3, '']);
  expect(undeliverable).toMatch(/^M17.4 87.4[^M]+$/);
});

it('turns into a histogram above the limit, in which only losses count as lost', () => {
  expect(strokesAfter(CAMPAIGN, 15, 2).density).toBeUndefined();
  expect(strokesAfter(CAMPAIGN, 15, 1)).toMatchObject({
    batches: [],
    density: { arrived: 'M19.5 100v-70', lost: '' },
  });
  expect(strokesAfter(['partition S1 | S2 S3', ...CAMPAIGN], 15, 1).density).toMatchObject({
    arrived: '',
    lost: expect.stringMatching(/ 100v-70$/) as string,
  });
});
