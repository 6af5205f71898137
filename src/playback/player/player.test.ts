import { beforeEach, describe, expect, it, vi } from 'vitest';
import { replay } from '../../simulator/drivers/replay.ts';
import { advance, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { indexAt } from '../../simulator/timeline/timeline.ts';
import { readUserActions, userActionsOf, writeUserActions } from '../../simulator/timeline/user-actions.ts';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { createPlayer, type Player } from './player.ts';
import { uniformSchedule } from './uniform-schedule.ts';

let time: FakeTime;

beforeEach(() => {
  time = fakeTime();
});

function player(moments = 400): Player {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, seed: 3 }));
  advance(run, Infinity, moments);
  return createPlayer(run);
}

describe('the player', () => {
  it('returns to the same moment when seeking', () => {
    const it1 = player();
    const there = it1.run().branch.moments[123]!;
    it1.seek(there.world.now);
    const seen = it1.moment();
    it1.toStart();
    it1.seek(there.world.now);
    expect(it1.moment()).toBe(seen);
    expect(it1.moment().world.now).toBe(there.world.now);
  });

  it('steps back to exactly the moment it stepped from', () => {
    const p = player();
    p.seekIndex(50);
    const before = p.moment();
    p.stepEvent(1);
    p.stepEvent(-1);
    expect(p.moment()).toBe(before);
    p.stepMessage(1);
    expect(p.moment().action?.kind).toBe('deliver');
  });

  it('advances while playing and stops when paused', () => {
    const p = player(10);
    const start = p.moment().index;
    p.play();
    time.pass(8000);
    expect(p.moment().index).toBeGreaterThan(start + 10);
    p.pause();
    const { index } = p.moment();
    time.pass(1000);
    expect(p.moment().index).toBe(index);
  });

  it('catches up on due events when paused between frames', () => {
    const p = player();
    p.seekIndex(0);
    p.play();
    for (let gap = 5; gap < 1500; gap += 77) {
      time.pass(16);
      time.stall(gap);
      p.pause();
      const { branch } = p.run();
      expect(p.moment()).toBe(branch.moments[indexAt(branch, p.head.t)]);
      p.play();
    }
  });

  it('keeps the original branch after an action in the past', () => {
    const p = player();
    const old = p.run().branch;
    const length = old.moments.length;
    p.seekIndex(100);
    expect(p.act({ kind: 'crash', node: 'S1' })).toBe(true);
    expect(p.store.getState().runs).toHaveLength(2);
    expect(p.run().branch.forked).toEqual({ branch: 0, index: 100 });
    expect(p.run().branch.moments[100]).toBe(old.moments[100]);
    expect(p.moment().action).toEqual({ kind: 'crash', node: 'S1' });
    p.goTo(0);
    expect(p.run().branch).toBe(old);
    expect(old.moments).toHaveLength(length);
  });

  it('reports an impossible action and changes nothing', () => {
    const p = player();
    const before = p.moment();
    expect(p.act({ kind: 'restart', node: 'S1' })).toBe(false);
    expect(p.store.getState().notice).toBe('S1 is running: there is nothing to restart.');
    expect(p.moment()).toBe(before);
    expect(p.store.getState().runs).toHaveLength(1);
  });

  it('plays a schedule in the given time and stops', () => {
    const p = player();
    p.seekIndex(0);
    const done = vi.fn();
    p.playOut(uniformSchedule(p.run().branch, 0, 200, 2), done);
    time.pass(2100);
    expect(done).toHaveBeenCalledOnce();
    expect(p.moment().index).toBe(200);
    expect(p.store.getState().playing).toBe(false);
  });

  it('can drop a message that is still shown, if it paused before a late frame delivered it', () => {
    const { branch } = player().run();
    const arrival = branch.moments.find(({ action }) => action?.kind === 'deliver')!;
    const p = player(arrival.index - 1);
    p.seekIndex(arrival.index - 1);
    p.playOut(uniformSchedule(branch, p.head.t, arrival.index + 5, 1), undefined, 0, branch);
    time.stall(1000);
    p.pause();
    expect(p.act({ kind: 'drop', message: arrival.message!.id })).toBe(true);
    expect(p.moment().index).toBe(arrival.index);
    const { setup } = p.moment().world;
    const linked = startRun(raft, setup);
    const text = writeUserActions(setup.cluster, userActionsOf(p.run().branch));
    expect(replay(linked, readUserActions(setup.cluster, text))).toBeUndefined();
    expect(linked.branch.moments[arrival.index]!.action).toEqual(p.moment().action);
  });

  it('pauses at the moment that its clock shows, however long that takes to draw', () => {
    const p = player();
    p.toStart();
    p.play();
    time.stall(8000);
    const stop = p.store.subscribe(() => time.stall(8000));
    p.pause();
    stop();
    expect(p.moment().index).toBe(indexAt(p.run().branch, p.head.t));
  });

  it('requests frames only when an event is due', () => {
    const p = player(1);
    p.toStart();
    const frames = vi.spyOn(globalThis, 'requestAnimationFrame');
    p.play();
    time.pass(8000);
    const { index } = p.moment();
    expect(index).toBeGreaterThan(10);
    expect(frames.mock.calls.length).toBeLessThan(3 * index);
  });

  it('notifies listeners of seeks but not of frames', () => {
    const p = player();
    p.seekIndex(0);
    const heard = vi.fn();
    p.head.onChange(heard);
    p.play();
    time.pass(1000);
    expect(heard.mock.calls.length).toBeLessThan(3);
    p.seek(100);
    expect(heard.mock.calls.length).toBeGreaterThan(1);
  });
});
