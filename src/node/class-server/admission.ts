/** Decides who may open a room: whoever knows the server's secret or, without one, any address within its quota. */
import type { ClassLimits } from '../../playback/voting/limits.ts';
import type { Replies, RequestOf } from '../../playback/voting/messages.ts';
import { limiter } from './limiter.ts';
import { hashOf, RequestRefusal, type Rooms } from './rooms.ts';

type OpenRoom = (request: RequestOf<'create'>, address: string) => Promise<Replies['create']>;

/** Lecturers who share the campus's address get no quota, because nobody else can open rooms. */
export const openingWithSecret =
  (rooms: Rooms, secret: string): OpenRoom =>
  (request) => {
    // The comparison is between hashes, so its timing says nothing about the secret.
    if (hashOf(request.secret ?? '') === hashOf(secret)) return rooms.create(request);
    throw new RequestRefusal(
      'secret',
      request.secret === undefined
        ? 'This server needs a password to open a room. Ask its administrator.'
        : 'That is not the password of this server.',
    );
  };

export function openingWithQuota(rooms: Rooms, limits: ClassLimits): OpenRoom {
  const mayCreate = limiter(limits.creates, 60);
  /** A room that is still being created has no code, but counts, so that simultaneous requests cannot exceed the quota. */
  const opened = new Set<{ readonly address: string; readonly code?: string }>();

  /** A room may have expired, or have been closed through another server. */
  const forgetClosed = (): Promise<unknown> =>
    Promise.all(
      [...opened].map(
        async (room) => room.code === undefined || (await rooms.exists(room.code)) || opened.delete(room),
      ),
    );

  return async (request, address) => {
    if (!(await mayCreate(address))) throw new RequestRefusal('busy', 'Too many new rooms. Wait a minute.');
    await forgetClosed();
    if ([...opened].filter((room) => room.address === address).length >= limits.roomsPerAddress)
      throw new RequestRefusal(
        'full',
        `One network address can have ${limits.roomsPerAddress} rooms open. Close one, or try again later.`,
      );
    const room = { address };
    opened.add(room);
    try {
      const { code } = await rooms.create(request);
      opened.add({ address, code });
      return { code };
    } finally {
      opened.delete(room);
    }
  };
}
