import { beforeEach, describe, expect, it, vi } from 'vitest';
import { advance, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { createPlayer, type Player } from '../../playback/player/player.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { adoptBranches, writeBranches } from './branches.ts';
import { pack, unpack } from '../../playback/links/short-link.ts';

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
});

function fresh(): Player {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 1 }, seed: 3 }));
  advance(run, 500);
  return createPlayer(run);
}

/** A player with two what-if branches, showing moment 9 of the main branch. */
function withWhatIfs(): Player {
  const player = fresh();
  player.seekIndex(12);
  player.act({ kind: 'crash', node: 'S1' });
  for (let n = 0; n < 20; n++) player.stepEvent(1);
  player.seekIndex(20);
  player.act({ kind: 'restart', node: 'S1' });
  player.goTo(0, 9);
  return player;
}

const linesOf = (player: Player): readonly string[] =>
  player.store
    .getState()
    .runs.map(({ branch }) => JSON.stringify(branch.moments.map(({ action, world }) => [action, world.now])));

describe('other branches in a link', () => {
  it('are restored without changing the current one', () => {
    const player = withWhatIfs();
    const text = writeBranches(player, false);
    const link = pack(`#/lab/raft/three?at=9&also=${text}`);
    expect(unpack(link.slice(4))).toEqual({ ok: true, hash: `#/lab/raft/three?at=9&also=${text}` });
    const other = fresh();
    other.seekIndex(9);
    adoptBranches(other, text);
    expect(linesOf(other)).toEqual(linesOf(player));
    expect(other.store.getState()).toMatchObject({ current: 0, index: 9 });
    expect(writeBranches(other, false)).toBe(text);
  });

  it('are encoded relative to the current branch, omitting a lesson’s script', () => {
    const player = withWhatIfs();
    player.goTo(2);
    const [script, first] = writeBranches(player, false).split(',');
    expect([script, first].map((part) => part!.split('.')[0])).toEqual(['12', '20']);
    expect(writeBranches(player, true)).toBe(first);
    expect(writeBranches(fresh(), false)).toBe('');
  });

  it('are skipped if malformed', () => {
    const player = fresh();
    for (const text of [
      '',
      ',,,',
      '1.2',
      '5.9!5.1.explode',
      '999999.999999!',
      '9.5!',
      '3.8!3.x.crash.S1,4.9!',
    ])
      adoptBranches(player, text);
    expect(player.store.getState().runs).toHaveLength(2);
    expect(player.store.getState().current).toBe(0);
  });
});
