/** The lecturer's room in storage, and votes on faults. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { stubClassPage } from '../../../../tools/testing/class-page.ts';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import { stubLocalStorage } from '../../../../tools/testing/local-storage.ts';
import { samplePlayer, STOPS } from '../../../../tools/testing/sample-lesson.ts';
import { isCut } from '../../../engine/world.ts';
import { currentPoll } from './screen.ts';
import { ID_FORMAT } from '../../../stored/class/restore-room.ts';

let onStorage: (event: { key: string }) => void;
vi.stubGlobal('addEventListener', (type: string, listener: typeof onStorage) => {
  if (type === 'storage') onStorage = listener;
});
const { roomStore, setRevealed, setRoom, updateRoom } = await import('./room.ts');
const { applyFault, startFaultVote, winnersOf } = await import('./faults.ts');

const room = () => roomStore.getState().room!;

beforeEach(() => {
  fakeTime();
  stubClassPage();
  stubLocalStorage();
  setRoom({
    code: 'BCDFG',
    key: '0'.repeat(24),
    showsCode: true,
    idFormat: ID_FORMAT,
    opened: Date.now(),
    revealed: [],
  });
});
afterEach(() => setRoom(undefined));

it('reveals and hides each round by itself', () => {
  for (const key of ['a', 'b', 'b', 'c']) setRevealed(key, true);
  setRevealed('a', false);
  expect(room()).toMatchObject({ revealed: ['b', 'c'], showsCode: false });
});

it('does not bring back a room that another window has closed', () => {
  const items = stubLocalStorage();
  updateRoom({ showsCode: false });
  expect(Object.keys(items)).toEqual([]);
});

it('gives a room of 0.9.0 one time of opening, so that its totals stay together', () => {
  const saved = { code: 'BCDFG', key: '0'.repeat(24), showsCode: true, revealed: [] };
  const items = stubLocalStorage({ 'parley.class': JSON.stringify(saved) });
  const opened = Date.now();
  vi.setSystemTime(opened);
  onTestFinished(() => void vi.useRealTimers());
  onStorage({ key: 'parley.class' });
  vi.setSystemTime(opened + 60_000);
  onStorage({ key: 'parley.class' });
  expect(room()).toMatchObject({ ...saved, opened });
  expect(JSON.parse(items['parley.class']!)).toEqual(room());
});

it('ignores the room of a site that shares the storage but has another server', () => {
  stubClassPage('https://vote.example/');
  updateRoom({ showsCode: false });
  expect(room().showsCode).toBe(true);
});

it('passes over a winner that has crashed during the vote', () => {
  const lessonPlayer = samplePlayer();
  lessonPlayer.go(STOPS.last);
  startFaultVote(lessonPlayer, 'crash');
  const { id } = room().fault!;
  lessonPlayer.player.act({ kind: 'crash', node: 'S3' });
  const poll = currentPoll(lessonPlayer, {}, room(), { [id]: { id, voters: [], counts: [[1, 2]] } })!;
  expect(winnersOf(lessonPlayer, poll)).toEqual(['S2']);
});

it.each(['crash', 'isolate'] as const)('lets the class %s one of the servers that are up', (action) => {
  const lessonPlayer = samplePlayer();
  lessonPlayer.go(STOPS.last);
  startFaultVote(lessonPlayer, action);
  const fault = room().fault!;
  const winners = (counts: number[]) =>
    winnersOf(
      lessonPlayer,
      currentPoll(lessonPlayer, {}, room(), { [fault.id]: { id: fault.id, voters: [], counts: [counts] } })!,
    );
  expect([winners([]), winners([2, 2]), winners([1, 2])]).toEqual([['S2', 'S3'], ['S2', 'S3'], ['S3']]);
  applyFault(lessonPlayer, fault, 'S3');
  const { world } = lessonPlayer.player.moment();
  expect([!world.nodes[2]!.up, isCut(world, 'S2', 'S3')]).toEqual([action === 'crash', action === 'isolate']);
  expect(room().fault).toBeUndefined();
});
