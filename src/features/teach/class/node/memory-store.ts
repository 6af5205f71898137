/** Keeps rooms in memory, with a journal from which a restarted server rebuilds them. A room that ends leaves its totals in a file. */
import * as v from 'valibot';
import { messageOf } from '../../../../engine/words.ts';
import { createJournal, readJournal } from './journal.ts';
import type { RoomStore, StoredValue, TableId } from './store.ts';
import { saveTotals, totalsFolder } from './totals.ts';

const SWEEP_MS = 60_000;

const changeSchema = v.union([
  v.object({
    room: v.string(),
    table: v.string(),
    field: v.string(),
    version: v.number(),
    value: v.unknown(),
  }),
  v.object({ room: v.string(), expires: v.number() }),
]);
type Change = v.InferOutput<typeof changeSchema>;

interface Room {
  readonly expires: number;
  readonly tables: Map<string, Map<string, StoredValue>>;
  /** The expiry of each seat. */
  readonly seats: Map<string, number>;
}

export async function openMemoryStore(file: string, maxRecords: number): Promise<RoomStore> {
  const rooms = new Map<string, Room>();
  let records = 0;
  const isLive = (room: string): boolean => (rooms.get(room)?.expires ?? 0) > Date.now();
  const tableAt = ([room, table]: TableId): ReadonlyMap<string, StoredValue> =>
    (isLive(room) ? rooms.get(room)!.tables.get(table) : undefined) ?? new Map<string, StoredValue>();

  function takenSeats(room: string): readonly string[] {
    const seats = rooms.get(room)?.seats ?? new Map<string, number>();
    const now = Date.now();
    for (const [seat, expires] of seats) if (expires <= now) seats.delete(seat);
    return [...seats.keys()];
  }

  function apply(change: Change): Change {
    if ('expires' in change)
      rooms.set(change.room, { expires: change.expires, tables: new Map(), seats: new Map() });
    else {
      const { room, table, field, ...stored } = change;
      const tables = rooms.get(room)?.tables;
      const fields = tables?.get(table) ?? new Map<string, StoredValue>();
      if (!fields.has(field)) records++;
      tables?.set(table, fields.set(field, stored));
    }
    return change;
  }

  const journal = createJournal<Change>(file, () =>
    [...rooms].flatMap(([room, { expires, tables }]) => [
      { room, expires },
      ...[...tables].flatMap(([table, fields]) =>
        [...fields].map(([field, stored]) => ({ room, table, field, ...stored })),
      ),
    ]),
  );

  async function remove(room: string): Promise<void> {
    const tables = rooms.get(room)?.tables;
    await saveTotals(totalsFolder(file), room, <T>(table: string) =>
      Promise.resolve([...(tables?.get(table)?.values() ?? [])].map(({ value }) => value as T)),
    );
    for (const fields of rooms.get(room)?.tables.values() ?? []) records -= fields.size;
    rooms.delete(room);
    await journal.compact();
  }
  /** A room whose totals cannot be saved stays in the journal, and is tried again. */
  const expire = (room: string): Promise<void> =>
    remove(room).catch((error: unknown) =>
      console.error(`cannot save the totals of room ${room} yet: ${messageOf(error)}`),
    );
  const sweep = (): Promise<unknown> =>
    Promise.all([...rooms.keys()].filter((room) => !isLive(room)).map(expire));

  readJournal(file, (value) => v.is(changeSchema, value)).forEach(apply);
  await Promise.all([sweep(), journal.compact()]);
  const sweeper = setInterval(() => void sweep(), SWEEP_MS);

  return {
    remove,
    async create(room, expires, maxRooms) {
      await sweep();
      if (rooms.has(room)) return 'taken';
      if (rooms.size >= maxRooms) return 'full';
      await journal.append(apply({ room, expires }));
      return 'ok';
    },
    async put(id, field, stored, maxFields) {
      const [room, table] = id;
      if (!isLive(room)) return 'no-room';
      const old = tableAt(id).get(field);
      if (!old && (tableAt(id).size >= maxFields || records >= maxRecords)) return 'full';
      // A duplicate also waits, because the original may not be on disk yet.
      await (old && old.version >= stored.version
        ? journal.append()
        : journal.append(apply({ room, table, field, ...stored })));
      return 'ok';
    },
    get: <T>(id: TableId, field: string) =>
      Promise.resolve(tableAt(id).get(field) as StoredValue<T> | undefined),
    values: <T>(id: TableId) => Promise.resolve([...tableAt(id).values()].map(({ value }) => value as T)),
    fields: (id) => Promise.resolve([...tableAt(id).keys()]),
    takeSeat(room, seat, expires, maxSeats) {
      if (!isLive(room)) return Promise.resolve('no-room');
      const { seats } = rooms.get(room)!;
      if (!seats.has(seat) && seats.size >= maxSeats && takenSeats(room).length >= maxSeats)
        return Promise.resolve('full');
      seats.set(seat, expires);
      return Promise.resolve('ok');
    },
    freeSeat: (room, seat) => Promise.resolve(void rooms.get(room)?.seats.delete(seat)),
    seats: (room) => Promise.resolve(takenSeats(room)),
    size: (id) => Promise.resolve(tableAt(id).size),
    close() {
      clearInterval(sweeper);
      return journal.append();
    },
  };
}
