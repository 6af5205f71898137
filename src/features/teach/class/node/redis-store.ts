/** Keeps rooms in Redis, where several servers share them, and relays broadcasts between those servers. */
import { once } from 'node:events';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import { Redis } from 'ioredis';
import { messageOf } from '../../../../engine/words.ts';
import { StartupError } from './startup-error.ts';
import type { RoomStore, StoredValue, TableId } from './store.ts';

/** A sorted set of room codes, scored by expiry. */
const ROOMS = 'parley:rooms';
const PASSWORD = 'parley:password';
/** The set of a room's table keys. */
const indexKey = (room: string): string => `parley:room:${room}`;
const tableKey = ([room, table]: TableId): string => `${indexKey(room)}:${table}`;
/** A sorted set of a room's seats, scored by expiry. */
const seatsKey = (room: string): string => tableKey([room, 'seats']);

/** Redis answers the adapter's blocking read after this long, even if there is no news. */
const BLOCK_MS = 5000;
/**
 * A connection that owes a reply and is silent for this long is replaced. `commandTimeout` only rejects the command,
 * and TCP would take many minutes to notice.
 */
const SILENCE_MS = BLOCK_MS + 3000;

const CREATE = `
local room, expires, limit, now = unpack(ARGV)
redis.call('ZREMRANGEBYSCORE', KEYS[1], 0, now)
if redis.call('ZCARD', KEYS[1]) >= tonumber(limit) then return 'full' end
return redis.call('ZADD', KEYS[1], 'NX', expires, room) == 1 and 'ok' or 'taken'`;

// The version is the first number in the stored JSON.
const PUT = `
local room, field, version, json, limit = unpack(ARGV)
local expires = redis.call('ZSCORE', KEYS[1], room)
if not expires then return 'no-room' end
local old = redis.call('HGET', KEYS[3], field)
if old and tonumber(string.match(old, '%d+')) >= tonumber(version) then return 'ok' end
if not old and redis.call('HLEN', KEYS[3]) >= tonumber(limit) then return 'full' end
redis.call('HSET', KEYS[3], field, json)
redis.call('SADD', KEYS[2], KEYS[3])
for i = 2, 3 do redis.call('PEXPIREAT', KEYS[i], string.format('%.0f', expires)) end
return 'ok'`;

const TAKE_SEAT = `
local room, seat, lease, limit, now = unpack(ARGV)
local expires = redis.call('ZSCORE', KEYS[1], room)
if not expires then return 'no-room' end
redis.call('ZREMRANGEBYSCORE', KEYS[3], 0, now)
if not redis.call('ZSCORE', KEYS[3], seat) and redis.call('ZCARD', KEYS[3]) >= tonumber(limit) then return 'full' end
redis.call('ZADD', KEYS[3], lease, seat)
redis.call('SADD', KEYS[2], KEYS[3])
for i = 2, 3 do redis.call('PEXPIREAT', KEYS[i], string.format('%.0f', expires)) end
return 'ok'`;

export interface RedisBackend {
  readonly store: RoomStore;
  readonly adapter: ReturnType<typeof createAdapter>;
  /** The password that the first server proposed, because a lecturer may reach any of them. */
  readonly sharedPassword: (proposed: string) => Promise<string>;
}

export async function openRedis(url: string): Promise<RedisBackend> {
  // Commands fail at once during an outage, and the clients retry.
  const redis = new Redis(url, {
    enableOfflineQueue: false,
    commandTimeout: 6000,
    socketTimeout: SILENCE_MS,
  });
  await once(redis, 'ready').catch((error: unknown) => {
    redis.disconnect();
    throw new StartupError(
      `cannot use Redis at ${new URL(url).host} (${messageOf(error)}); start it, or correct --redis`,
    );
  });
  // The adapter blocks on reads, and would spin on commands that fail at once.
  const relay = new Redis(url, { maxRetriesPerRequest: null, socketTimeout: SILENCE_MS });
  // Both reconnect by themselves, and a request that fails meanwhile is logged.
  for (const client of [redis, relay]) client.on('error', () => undefined);

  const store: RoomStore = {
    create: (room, expires, maxRooms) =>
      redis.eval(CREATE, 1, ROOMS, room, expires, maxRooms, Date.now()) as ReturnType<RoomStore['create']>,
    async remove(room) {
      await redis.zrem(ROOMS, room);
      await redis.del(indexKey(room), ...(await redis.smembers(indexKey(room))));
    },
    put(id, field, { version, value }, maxFields) {
      const keys = [ROOMS, indexKey(id[0]), tableKey(id)];
      const args = [id[0], field, version, JSON.stringify({ version, value }), maxFields];
      return redis.eval(PUT, keys.length, ...keys, ...args) as ReturnType<RoomStore['put']>;
    },
    async get<T>(id: TableId, field: string) {
      const json = await redis.hget(tableKey(id), field);
      return json === null ? undefined : (JSON.parse(json) as StoredValue<T>);
    },
    values: async <T>(id: TableId) =>
      (await redis.hvals(tableKey(id))).map((json) => (JSON.parse(json) as StoredValue<T>).value),
    fields: (id) => redis.hkeys(tableKey(id)),
    takeSeat(room, seat, expires, maxSeats) {
      const keys = [ROOMS, indexKey(room), seatsKey(room)];
      const args = [room, seat, expires, maxSeats, Date.now()];
      return redis.eval(TAKE_SEAT, keys.length, ...keys, ...args) as ReturnType<RoomStore['takeSeat']>;
    },
    async freeSeat(room, seat) {
      await redis.zrem(seatsKey(room), seat);
    },
    seats: (room) => redis.zrangebyscore(seatsKey(room), `(${Date.now()}`, '+inf'),
    size: (id) => redis.hlen(tableKey(id)),
    close() {
      for (const client of [redis, relay]) client.disconnect();
      return Promise.resolve();
    },
  };
  return {
    store,
    async sharedPassword(proposed) {
      await redis.set(PASSWORD, proposed, 'NX');
      return (await redis.get(PASSWORD)) ?? proposed;
    },
    adapter: createAdapter(relay, {
      streamName: 'parley:stream',
      channelPrefix: 'parley',
      maxLen: 500,
      blockTimeInMs: BLOCK_MS,
      onlyPlaintext: true,
    }),
  };
}
