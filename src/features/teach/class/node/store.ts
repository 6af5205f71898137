/** Room storage. A room is a set of tables, and a table maps fields to versioned JSON values. */

export interface StoredValue<T = unknown> {
  readonly version: number;
  readonly value: T;
}

export type TableId = readonly [room: string, table: string];

/** Each operation is atomic, and a write resolves only once it would survive a restart of the server. */
export interface RoomStore {
  /** The room is deleted at `expires`, in ms since 1970. */
  create(room: string, expires: number, maxRooms: number): Promise<'ok' | 'taken' | 'full'>;
  remove(room: string): Promise<void>;
  /** Changes nothing if the field already has this version or a later one. */
  put(
    table: TableId,
    field: string,
    stored: StoredValue,
    maxFields: number,
  ): Promise<'ok' | 'no-room' | 'full'>;
  get<T>(table: TableId, field: string): Promise<StoredValue<T> | undefined>;
  values<T>(table: TableId): Promise<readonly T[]>;
  fields(table: TableId): Promise<readonly string[]>;
  size(table: TableId): Promise<number>;
  /** Takes or renews a seat until `expires`. Seats need not survive a restart, because their connections do not. */
  takeSeat(room: string, seat: string, expires: number, maxSeats: number): Promise<'ok' | 'no-room' | 'full'>;
  freeSeat(room: string, seat: string): Promise<void>;
  seats(room: string): Promise<readonly string[]>;
  close(): Promise<void>;
}
