// @vitest-environment dom

import { expect, it, onTestFinished } from 'vitest';
import { settle, show, text, withCleanPage } from '../../../tools/testing/dom.ts';
import { playLines } from '../../../tools/testing/scenes.ts';
import { createPlayer } from '../../playback/player/player.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { quorumsAt } from '../../views/shared/subject/quorums-at.ts';
import { useQuorums } from './hooks.ts';

withCleanPage();

async function afterElection() {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  playLines(run, ['elect S1', 'crash S3', 'reset', 'crash S2']);
  const { moments } = run.branch;
  const elected = moments.findIndex(({ index }) => quorumsAt(raft.viewModel, run.branch, index).length > 0);
  const player = createPlayer(run, elected);
  onTestFinished(() => player.close());
  const Count = () => <output>{useQuorums(player).length}</output>;
  await show(<Count />);
  const outlinesAt = async (index: number, playing: boolean) => {
    player.store.setState({ index, playing });
    await settle();
    return Number(text('output'));
  };
  return { outlinesAt, next: elected + 1, last: moments.length - 1 };
}

it('keeps a quorum in the picture while the run plays on, but not across a reset', async () => {
  const { outlinesAt, next, last } = await afterElection();
  expect([await outlinesAt(next, true), await outlinesAt(last, true)]).toEqual([1, 0]);
});

it('does not bring a quorum back after a pause without it', async () => {
  const { outlinesAt, next } = await afterElection();
  expect([await outlinesAt(next, false), await outlinesAt(next, true)]).toEqual([0, 0]);
});
