import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createPlayer, type Player } from '../../../playback/player/player.ts';
import { openScenario } from '../../../playback/player/scenario.ts';
import { clearHistory } from '../../../playback/player/history.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { actionsOn, type MessageFate, messageGroupsOf } from './waiting-messages.ts';
import { nodeMovesOf } from './node-moves.ts';

const raft = (await protocolCalled('raft'))!;

// With reduced motion, a move needs no animation frames.
beforeEach(() => void vi.stubGlobal('matchMedia', () => ({ matches: true })));
afterEach(() => void vi.unstubAllGlobals());

function candidate(node = 'S1'): Player {
  const player = createPlayer(
    openScenario(
      raft,
      raft.scenarios.find(({ id }) => id === 'five')!,
      {},
    ).run,
  );
  player.dispatch({ kind: 'set-mode', mode: 'manual' });
  player.act({ kind: 'fire', node, timer: 'election' });
  return player;
}

function names(player: Player): readonly string[] {
  player.finish();
  return messageGroupsOf(raft.viewModel, player.moment().world).map(({ name }) => name);
}

function moveAll(player: Player, fate: MessageFate): void {
  player.finish();
  const { world } = player.moment();
  expect(player.act(...actionsOn(world, world.inFlight, fate))).toBe(true);
}

it('groups a broadcast and its replies, and tells broadcasts apart by their values', () => {
  const player = candidate();
  expect(names(player)).toEqual(['S1’s RequestVote to S2, S3, S4 and S5']);
  moveAll(player, 'deliver');
  expect(names(player)).toEqual(['RequestVoteReply from S2, S3, S4 and S5 to S1']);
  moveAll(player, 'deliver');
  player.act({ kind: 'command', node: 'S1', command: 'X=1' });
  expect(names(player)).toEqual([
    'S1’s AppendEntries to S2, S3, S4 and S5',
    'S1’s AppendEntries (X=1) to S2, S3, S4 and S5',
  ]);
});

it('delivers nothing across a cut or to a crashed node, and lets a paused node’s message wait', () => {
  const player = candidate();
  player.act(
    { kind: 'cut', links: [['S1', 'S2']] },
    { kind: 'crash', node: 'S3' },
    { kind: 'pause', node: 'S4' },
  );
  moveAll(player, 'deliver');
  expect(names(player)).toEqual(['S1’s RequestVote to S4', 'S5’s RequestVoteReply to S1']);
  moveAll(player, 'drop');
  expect(names(player)).toEqual([]);
});

it('undoes a broadcast as one move, even without a history', () => {
  const player = candidate();
  moveAll(player, 'deliver');
  const replies = names(player);
  moveAll(player, 'deliver');
  clearHistory(player.history);
  player.undo();
  expect(names(player)).toEqual(replies);
});

it.each(['S1', 'S5'])('lists the timers last and in one order when %s leads', (leader) => {
  const player = candidate(leader);
  moveAll(player, 'deliver');
  moveAll(player, 'deliver');
  const labels = nodeMovesOf(player.run(), player.moment().world, () => true).map(({ label }) => label);
  expect(labels.slice(-2)).toEqual(['Fire election timer', 'Fire heartbeat timer']);
});
