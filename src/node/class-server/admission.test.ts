import { expect, it, vi } from 'vitest';
import type { ClassLimits } from '../../playback/voting/limits.ts';
import type { RequestOf } from '../../playback/voting/messages.ts';
import { openingWithQuota, openingWithSecret } from './admission.ts';
import type { Rooms } from './rooms.ts';

const request = (secret?: string) => ({ secret }) as RequestOf<'create'>;
function fakeRooms() {
  const open = new Set<string>();
  let count = 0;
  const create = vi.fn(() => {
    open.add(String(++count));
    return Promise.resolve({ code: String(count) });
  });
  const rooms = { create, exists: (code: string) => Promise.resolve(open.has(code)) } as unknown as Rooms;
  return { open, create, rooms };
}
it('opens a room only with the right password', async () => {
  const opening = openingWithSecret(fakeRooms().rooms, 'cat');
  expect(() => opening(request(), 'a')).toThrow('needs a password');
  expect(() => opening(request('dog'), 'a')).toThrow('not the password');
  expect(await opening(request('cat'), 'a')).toEqual({ code: '1' });
});

it('holds each address to its quota, also for simultaneous requests, until a room closes', async () => {
  const { rooms, open } = fakeRooms();
  const opening = openingWithQuota(rooms, { creates: 99, roomsPerAddress: 2 } as ClassLimits);
  await Promise.allSettled(['a', 'a', 'a', 'b'].map((address) => opening(request(), address)));
  expect(open.size).toBe(3);
  await expect(opening(request(), 'a')).rejects.toThrow('can have 2 rooms');
  open.clear();
  expect(await opening(request(), 'a')).toEqual({ code: '4' });
});

it('counts a failed attempt toward the rate, but not toward the quota', async () => {
  const { rooms, create } = fakeRooms();
  const opening = openingWithQuota(rooms, { creates: 2, roomsPerAddress: 1 } as ClassLimits);
  create.mockRejectedValueOnce(new Error('down'));
  await expect(opening(request(), 'a')).rejects.toThrow('down');
  expect(await opening(request(), 'a')).toEqual({ code: '1' });
  await expect(opening(request(), 'a')).rejects.toThrow('Too many new rooms');
});
