/** The door for a table in localStorage. Up to 0.9.0, it was one value under its name. That value is still read, and never changed. */

export type Table<T> = Readonly<Record<string, T>>;

export const isTable = (value: unknown): value is Table<unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Added to the name of a table, for the changes to a value that could not be read. */
export const RECOVERED = '.recovered';

interface TableEntries<T> {
  readonly entries: Map<string, T>;
  readonly keys: string[];
  readonly unread: string[];
}

/** The entries that have no key of their own. `valueAt` is undefined for a key that does not exist. */
export function restoreTable<T>(
  name: string,
  isEntry: (value: unknown) => value is T,
  valueAt: (key: string) => unknown,
): TableEntries<T> {
  const found: TableEntries<T> = { entries: new Map(), keys: [], unread: [] };
  for (let key = name; ; key += RECOVERED) {
    const table = valueAt(key);
    if (table === undefined) return found;
    const all = isTable(table) ? Object.entries(table) : [];
    const valid = all.filter((entry): entry is [string, T] => isEntry(entry[1]));
    for (const entry of valid) found.entries.set(...entry);
    found.keys.push(key);
    if (!isTable(table) || valid.length < all.length) found.unread.push(key);
  }
}
