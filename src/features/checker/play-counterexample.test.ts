import { describe, expect, it, vi } from 'vitest';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { advance, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { createPlayer } from '../../playback/player/player.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { watch } from './play-counterexample.ts';

describe.each([false, true])('with reduced motion: %s', (matches) => {
  function start() {
    const time = fakeTime();
    vi.stubGlobal('matchMedia', () => ({ matches }));
    const run = startRun(raft, setupOf(raft, { nodes: { server: 3 } }));
    advance(run, Infinity, 10);
    const [player, done] = [createPlayer(run), vi.fn()];
    const visited = new Set<number>();
    player.store.subscribe(({ index }) => visited.add(index));
    return { time, player, done, visited, stop: watch(player, 2, 5, done) };
  }

  it('shows every step up to the last, and no more', () => {
    const { time, visited, done } = start();
    time.pass(60_000);
    expect([[...visited], done.mock.calls.length]).toEqual([[2, 3, 4, 5], 1]);
  });

  it('ends when the user seeks, or when it is stopped', () => {
    for (const isSeeking of [true, false]) {
      const { time, player, done, stop } = start();
      if (isSeeking) player.seekIndex(3);
      else stop();
      time.pass(60_000);
      expect([player.moment().index, done.mock.calls.length]).toEqual([isSeeking ? 3 : 2, 1]);
    }
  });
});
