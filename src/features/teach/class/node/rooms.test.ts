/** The rules of a room, without sockets. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { join } from '../../../../node/files/paths.ts';
import { samplePoll } from '../../../../../tools/testing/class-clients.ts';
import { CLASS_LIMITS } from '../logic/limits.ts';
import { EMPTY_SCREEN, type Poll } from '../logic/messages.ts';
import { openMemoryStore } from './memory-store.ts';
import { Rooms } from './rooms.ts';

afterEach(() => vi.useRealTimers());

async function openRoom() {
  const folder = mkdtempSync(join(tmpdir(), 'parley-rooms-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  async function restart() {
    const store = await openMemoryStore(join(folder, 'journal'), 1000);
    onTestFinished(() => store.close());
    return new Rooms(store, CLASS_LIMITS);
  }
  const rooms = await restart();
  const control = { key: 'key', ...(await rooms.create({ key: 'key' })) };
  return {
    rooms,
    control,
    restart,
    folder,
    totals: () =>
      readdirSync(join(folder, 'journal-votes')).map((name) =>
        readFileSync(join(folder, 'journal-votes', name), 'utf8'),
      ),
    show: (poll: Partial<Poll>) =>
      rooms.publish({ ...control, screen: { ...EMPTY_SCREEN, poll: { ...samplePoll, ...poll } } }),
    vote: (phone: string, choices: number[], poll = 'q1', round: 0 | 1 = 0) =>
      rooms.vote({ code: control.code, phone, vote: { poll, round, choices, seq: 1 } }),
  };
}

it('keeps every acknowledged vote, the screen and the lock across a restart', async () => {
  const { rooms, control, restart, show, vote } = await openRoom();
  await show({ many: true });
  await vote('a', [0, 2]);
  await vote('b', [2]);
  await rooms.lock({ ...control, locked: true });
  expect(await (await restart()).status(control)).toMatchObject({
    locked: true,
    tally: { voters: [2, 0], counts: [[1, 0, 2], expect.anything()] },
  });
});

it('refuses a vote for another poll or another round', async () => {
  const { show, vote } = await openRoom();
  await show({});
  await expect(vote('a', [0], 'q2')).rejects.toMatchObject({ code: 'closed' });
  await expect(vote('a', [0], 'q1', 1)).rejects.toMatchObject({ code: 'closed' });
});

it('lists the results in the order of asking, and keeps an answer once it was revealed', async () => {
  const { rooms, control, show, vote } = await openRoom();
  await show({ id: 'q2' });
  await show({ id: 'q1' });
  await vote('a', [1]);
  await show({ id: 'q2', closed: { answer: { correct: [2], why: [] } } });
  await show({ id: 'q2' });
  expect((await rooms.results(control)).polls).toMatchObject([
    { id: 'q2', correct: [2], voters: [0, 0], question: 'Who wins?', options: ['S1', 'S2', 'S3'] },
    { id: 'q1', correct: undefined, voters: [1, 0] },
  ]);
});

it('gives each screen a higher version, even if the clock goes back', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const { show } = await openRoom();
  const first = await show({});
  vi.setSystemTime(Date.now() - 1000);
  expect((await show({ round: 1 })).version).toBeGreaterThan(first.version);
});

it('closes after its hours have passed', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const { rooms, control } = await openRoom();
  vi.setSystemTime(Date.now() + CLASS_LIMITS.roomHours * 3_600_000 - 1);
  expect(await rooms.exists(control.code)).toBe(true);
  vi.setSystemTime(Date.now() + 1);
  await expect(rooms.status(control)).rejects.toMatchObject({ code: 'no-room' });
});

const NEXT_WEEK = 7 * 24 * 3_600_000;
const TOTALS = [expect.stringContaining('1,"Who wins?","S3","",1,0,1,0,"",""')];

it.each(['is closed', 'expires', 'expires while the server is off'])(
  'saves the totals of a room that %s, and forgets its phones',
  async (end) => {
    vi.useFakeTimers({ toFake: ['Date'] });
    const { rooms, control, restart, show, vote, totals, folder } = await openRoom();
    await show({});
    await vote('phone-a', [2]);
    if (end === 'is closed') await rooms.end(control);
    vi.setSystemTime(Date.now() + NEXT_WEEK);
    await (end === 'expires' ? rooms.create({ key: 'other' }) : restart());
    expect(totals()).toEqual(TOTALS);
    expect(totals()[0]! + readFileSync(join(folder, 'journal'), 'utf8')).not.toContain('phone-a');
  },
);

it('keeps an expired room in the journal until its totals can be saved', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const errors = vi.spyOn(console, 'error').mockReturnValue();
  const { restart, show, vote, totals, folder } = await openRoom();
  await show({});
  await vote('a', [2]);
  vi.setSystemTime(Date.now() + NEXT_WEEK);
  writeFileSync(join(folder, 'journal-votes'), 'in the way');
  await restart();
  expect(errors).toHaveBeenCalledWith(expect.stringContaining('cannot save the totals'));
  rmSync(join(folder, 'journal-votes'));
  await restart();
  expect(totals()).toEqual(TOTALS);
});
