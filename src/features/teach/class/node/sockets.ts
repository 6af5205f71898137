/** Serves rooms over Socket.IO, validating every request and limiting its size and rate. */
import type { IncomingMessage, Server as HttpServer } from 'node:http';
import { Server, type Socket } from 'socket.io';
import * as v from 'valibot';
import type { ClassLimits } from '../logic/limits.ts';
import {
  type Refused,
  type Replies,
  type RequestName,
  type RequestOf,
  requestSchemas,
} from '../logic/messages.ts';
import { incompatibility } from '../logic/version.ts';
import { messageOf } from '../../../../engine/words.ts';
import { isAcceptedOrigin } from './origins.ts';
import type { RedisBackend } from './redis-store.ts';
import { hashOf, RequestRefusal, Rooms } from './rooms.ts';
import type { RoomStore } from './store.ts';
import { RateLimiterMemory } from 'rate-limiter-flexible';
import { withCurrentPanels } from '../../../../stored/ids/panels.ts';

/**
 * Rate limits, which each server counts in its own memory. Returns a function that counts one use and says whether it
 * is within the limit.
 */
function limiter(points: number, seconds: number): (key: string) => Promise<boolean> {
  const counter = new RateLimiterMemory({ points, duration: seconds });
  return (key) =>
    counter.consume(key).then(
      () => true,
      () => false,
    );
}

export interface SocketOptions {
  readonly store: RoomStore;
  readonly adapter?: RedisBackend['adapter'];
  readonly limits: ClassLimits;
  /** The address for students. It changes if a laptop joins another network. */
  readonly url: () => string;
  /** Take the client's address from the last entry of X-Forwarded-For. */
  readonly trustProxy?: boolean;
  /** The password for opening a room. */
  readonly secret: string;
  /** The other sites whose pages may connect. */
  readonly origins?: readonly string[];
  /** Called at most every ten seconds. A browser does not tell its page why a connection failed. */
  readonly onRefusedOrigin?: (origin: string) => void;
}

type Handlers = { readonly [N in RequestName]: (data: RequestOf<N>, socket: Socket) => Promise<Replies[N]> };

export function serveRooms(
  http: HttpServer,
  { store, adapter, limits, url, trustProxy, secret, origins = [], onRefusedOrigin }: SocketOptions,
): Server {
  const rooms = new Rooms(store, limits);
  const mayConnect = limiter(limits.connects, 60);
  const maySend = limiter(limits.messages, 10);
  const mayLog = limiter(1, 10);
  const addressOf = ({ headers, socket }: IncomingMessage): string =>
    (trustProxy ? headers['x-forwarded-for']?.toString().split(',').at(-1)?.trim() : undefined) ??
    socket.remoteAddress ??
    '';
  function isFromAcceptedSite({ headers }: IncomingMessage): boolean {
    if (isAcceptedOrigin(headers, [url(), ...origins])) return true;
    void mayLog('origin').then((isDue) => isDue && onRefusedOrigin?.(headers.origin!));
    return false;
  }

  const io: Server = new Server(http, {
    ...(adapter && { adapter }),
    serveClient: false,
    transports: ['websocket'],
    maxHttpBufferSize: limits.messageBytes,
    allowRequest: (request, answer) =>
      void mayConnect(addressOf(request)).then((isAllowed) =>
        answer(null, isAllowed && isFromAcceptedSite(request) && io.engine.clientsCount < limits.connections),
      ),
  });

  const handlers: Handlers = {
    create(data) {
      // The comparison is between hashes, so its timing says nothing about the secret.
      if (hashOf(data.secret ?? '') === hashOf(secret)) return rooms.create(data);
      throw new RequestRefusal(
        'secret',
        data.secret === undefined
          ? 'Only a lecturer can open a room. Enter the password that “parley class” printed, or that its administrator gave you.'
          : 'That is not the password of this server.',
      );
    },
    async publish(data) {
      io.to(data.code).emit('screen', await rooms.publish(data));
      return {};
    },
    status: async (data) => ({ ...(await rooms.status(data)), url: url() }),
    results: (data) => rooms.results(data),
    async lock(data) {
      await rooms.lock(data);
      return {};
    },
    async end(data) {
      await rooms.end(data);
      io.to(data.code).emit('ended');
      return {};
    },
    async join(data, socket) {
      if (seats.has(socket) && !isSeated(socket, data))
        throw new RequestRefusal('invalid', 'A connection can join only one room, as one phone.');
      seats.set(socket, data);
      // Subscribe first, so that no update falls between reading the screen and listening.
      await socket.join(data.code);
      try {
        const screen = await rooms.join(data, socket.id);
        admitted.add(socket);
        return screen;
      } catch (error) {
        await socket.leave(data.code);
        throw error;
      } finally {
        if (!socket.connected) freeSeat(socket);
      }
    },
    picture: (data, socket) => rooms.picture(fromJoinedPhone(data, socket)),
    vote: (data, socket) => rooms.vote(fromJoinedPhone(data, socket)),
    attack: (data, socket) => rooms.attack(fromJoinedPhone(data, socket)),
    attacks: (data) => rooms.attacks(data),
  };

  /** A request that was buffered during a reconnection arrives before the new join, and is retried. */
  function fromJoinedPhone<T extends RequestOf<'join'>>(data: T, socket: Socket): T {
    if (admitted.has(socket) && isSeated(socket, data)) return data;
    throw new RequestRefusal('busy', 'Join the room first.');
  }

  /** The room and phone that each connection has asked for, and the connections that were let in. */
  const seats = new WeakMap<Socket, RequestOf<'join'>>();
  const admitted = new Set<Socket>();
  const isSeated = (socket: Socket, { code, phone }: RequestOf<'join'>): boolean =>
    seats.get(socket)?.code === code && seats.get(socket)?.phone === phone;

  function freeSeat(socket: Socket): void {
    admitted.delete(socket);
    // If the store is unavailable, the seat expires instead.
    if (seats.has(socket)) rooms.leave(seats.get(socket)!, socket.id).catch(() => undefined);
  }

  // A third of the lease leaves time for two more tries if a renewal fails.
  const renewal = setInterval(
    () => {
      for (const socket of admitted) rooms.keepSeat(seats.get(socket)!, socket.id).catch(() => undefined);
    },
    (limits.seatSeconds * 1000) / 3,
  );
  http.once('close', () => clearInterval(renewal));

  async function reply(socket: Socket, name: RequestName, data: unknown): Promise<Refused | { ok: true }> {
    try {
      if (!(await maySend(socket.id)))
        throw new RequestRefusal('busy', 'Too many messages. Wait ten seconds.');
      const mismatch = incompatibility(socket.handshake.auth.version);
      if (mismatch !== undefined) throw new RequestRefusal('version', mismatch);
      if (!Object.hasOwn(requestSchemas, name)) throw new RequestRefusal('invalid', 'Unknown request.');
      const { success, output, issues } = v.safeParse(requestSchemas[name], withCurrentPanels(data), {
        abortEarly: true,
      });
      if (!success)
        throw new RequestRefusal(
          'invalid',
          `The ${name} request is invalid at “${v.getDotPath(issues[0])?.slice(0, 80) ?? 'data'}”.`,
        );
      return { ...(await handlers[name](output as never, socket)), ok: true };
    } catch (error) {
      if (error instanceof RequestRefusal) return { ok: false, error: error.code, message: error.message };
      if (await mayLog('')) console.error(`room storage failed: ${messageOf(error)}`);
      return {
        ok: false,
        error: 'unavailable',
        message: 'The class server cannot save votes at the moment.',
      };
    }
  }

  io.on('connection', (socket) => {
    // A client can send an event named `error`, which would throw if it had no listener.
    socket.on('error', () => undefined);
    socket.on('disconnect', () => freeSeat(socket));
    socket.onAny((name: RequestName, data: unknown, acknowledge: unknown) => {
      if (typeof acknowledge === 'function') void reply(socket, name, data).then(acknowledge as () => void);
      else socket.disconnect(true);
    });
  });
  return io;
}
