import { beforeEach, describe, expect, it } from 'vitest';
import { type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Action } from '../../engine/action.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { issuedCommands } from './commands.ts';
import { mirrored } from '../player/mirror.ts';
import { createPair, type Pair } from './pair.ts';

let time: FakeTime;

beforeEach(() => {
  time = fakeTime();
});

const runOf = (servers: number, held = false): Run =>
  startRun(raft, setupOf(raft, { nodes: { server: servers, client: 1 }, seed: 5, held }));
const seen = (player: Pair['left']): string => JSON.stringify(player.moment().world);
const both = <T>({ left, right }: Pair, ask: (player: Pair['left']) => T): readonly T[] => [
  ask(left),
  ask(right),
];
const isUp =
  (node: number) =>
  (player: Pair['left']): boolean =>
    player.moment().world.nodes[node]!.up;

describe('two runs under one playhead', () => {
  it('reach the same states from the same setup', () => {
    const pair = createPair(runOf(3), runOf(3));
    pair.left.play();
    for (let i = 0; i < 20; i++) {
      time.pass(600);
      expect(seen(pair.right)).toBe(seen(pair.left));
    }
    expect(pair.left.moment().index).toBeGreaterThan(20);
    expect(pair.right.head.t).toBe(pair.left.head.t);
    pair.left.pause();
    expect(pair.right.store.getState().playing).toBe(false);
  });

  it('mirror faults in both directions and step back together', () => {
    const pair = createPair(runOf(3), runOf(5));
    pair.left.play();
    time.pass(6000);
    expect(pair.right.act({ kind: 'crash', node: 'S2' })).toBe(true);
    expect(both(pair, isUp(1))).toEqual([false, false]);
    expect(pair.left.store.getState().playing).toBe(true);
    pair.left.pause();
    const crashed = pair.left.moment().world.now;
    pair.left.stepEvent(-1);
    expect(pair.left.moment().world.now).toBeLessThan(crashed);
    expect(both(pair, isUp(1))).toEqual([true, true]);
    pair.left.stepEvent(1);
    expect(both(pair, isUp(1))).toEqual([false, false]);
  });

  it('do not mirror rule switches, or anything while mirroring is off', () => {
    const pair = createPair(runOf(3), runOf(3));
    pair.right.act({ kind: 'switch', rule: 'SW-VOTE1', on: false });
    expect(both(pair, (player) => player.moment().world.off.length)).toEqual([0, 1]);
    pair.setMirror(false);
    pair.left.act({ kind: 'crash', node: 'S1' });
    expect(both(pair, isUp(0))).toEqual([false, true]);
  });

  it('branch together and return to the original together', () => {
    const pair = createPair(runOf(3), runOf(3));
    pair.left.play();
    time.pass(8000);
    pair.left.pause();
    const [end, before] = [pair.left.head.t, seen(pair.right)];
    pair.left.seek(end / 2);
    pair.left.act({ kind: 'cut', links: [['S1', 'S2']] });
    expect(both(pair, (player) => player.store.getState().current)).toEqual([1, 1]);
    expect(pair.right.moment().world.cuts.some((bits) => bits !== 0)).toBe(true);
    pair.left.goTo(0);
    pair.left.seek(end);
    expect(pair.right.store.getState().current).toBe(0);
    expect(seen(pair.right)).toBe(before);
  });

  it('both forget their later actions even if only one side acts', () => {
    const pair = createPair(runOf(3), runOf(3));
    pair.left.play();
    time.pass(8000);
    pair.left.pause();
    pair.left.act({ kind: 'crash', node: 'S1' });
    pair.left.seek(pair.left.head.t / 2);
    pair.left.act({ kind: 'switch', rule: 'SW-VOTE1', on: false });
    expect(both(pair, (player) => player.run().branch.forked !== undefined)).toEqual([true, true]);
    expect(both(pair, (player) => player.moment().world.off.length)).toEqual([1, 0]);
  });

  it('both get automatic requests, until those are stopped', () => {
    const pair = createPair(runOf(3), runOf(5));
    const issued = () => both(pair, (player) => issuedCommands(player.run().branch).byWorkload);
    pair.setWorkload(true);
    pair.left.play();
    time.pass(20_000);
    const counts = issued();
    expect(Math.min(...counts)).toBeGreaterThan(1);
    pair.setWorkload(false);
    time.pass(10_000);
    expect(issued()).toEqual(counts);
  });

  it('both get a request as one action, even while faults are not mirrored', () => {
    const pair = createPair(runOf(3), runOf(5));
    const kinds = () => both(pair, (player) => player.moment().action?.kind);
    pair.setMirror(false);
    expect(pair.sendRequest()).toBe(true);
    expect(kinds()).toEqual(['command', 'command']);
    pair.left.undo();
    expect(kinds()).toEqual([undefined, undefined]);
  });

  it('keep playing while either side has pending events', () => {
    const pair = createPair(runOf(3, true), runOf(3));
    pair.left.play();
    time.pass(8000);
    expect(pair.left.store.getState().playing).toBe(true);
    expect(pair.right.moment().index).toBeGreaterThan(10);
    pair.left.pause();
    const { t } = pair.left.head;
    pair.left.seek(t / 2);
    expect(pair.right.head.t).toBeCloseTo(t / 2, 6);
  });
});

describe('a mirrored action', () => {
  const start = (nodes: Readonly<Record<string, number>>) =>
    startRun(raft, setupOf(raft, { nodes })).branch.moments[0]!.world;
  const here = start({ server: 5, client: 1 });
  const there = start({ server: 3 });
  const comesTo = (action: Action) => mirrored(action, here, there);

  it('applies only to nodes with the same id', () => {
    expect(comesTo({ kind: 'crash', node: 'S2' })).toEqual({ kind: 'crash', node: 'S2' });
    expect(comesTo({ kind: 'crash', node: 'S5' })).toBeUndefined();
    expect(comesTo({ kind: 'restart', node: 'S2' })).toBeUndefined();
    expect(comesTo({ kind: 'fire', node: 'S1', timer: 'election' })).toBeDefined();
    expect(comesTo({ kind: 'fire', node: 'S1', timer: 'heartbeat' })).toBeUndefined();
    expect(comesTo({ kind: 'command', node: 'C1', command: 'X=1' })).toBeUndefined();
    expect(comesTo({ kind: 'command', node: 'S1', command: 'X=1', to: 'S4' })).toEqual({
      kind: 'command',
      node: 'S1',
      command: 'X=1',
    });
    expect(comesTo({ kind: 'switch', rule: 'SW-VOTE1', on: false })).toBeUndefined();
    expect(comesTo({ kind: 'drop', message: 1 })).toBeUndefined();
  });

  it('cuts and heals only existing links', () => {
    const links = [
      ['S1', 'S2'],
      ['S1', 'S5'],
    ] as const;
    expect(comesTo({ kind: 'cut', links })).toEqual({ kind: 'cut', links: [['S1', 'S2']] });
    expect(comesTo({ kind: 'cut', links: [['S4', 'S5']] })).toBeUndefined();
    expect(comesTo({ kind: 'heal' })).toEqual({ kind: 'heal' });
  });
});
