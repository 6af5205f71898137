/**
 * A table of records in localStorage, each under its own key `NAME/ENTRY`. Tabs see each other's writes only after a delay,
 * so a tab that rewrote the whole table could undo another's change.
 *
 * An entry that is damaged or in a newer format is never changed: changes go to `NAME.recovered/ENTRY` instead.
 */
import { isTable, RECOVERED, restoreTable, type Table } from '../../stored/progress/restore-table.ts';
import { recall, rememberAll, storedNames, storedText } from './local-storage.ts';

export { isTable, type Table };

export interface StoredTable<T> {
  readonly name: string;
  readonly entries: Table<T>;
  /** The names of all its keys, and of those that could not be read completely. */
  readonly keys: readonly string[];
  readonly unread: readonly string[];
}

/** Null if the key holds something else. */
const tableAt = (key: string): unknown =>
  storedText(key) === undefined ? undefined : (recall(key, isTable) ?? null);

export function readTable<T>(name: string, isEntry: (value: unknown) => value is T): StoredTable<T> {
  const { entries, keys, unread } = restoreTable(name, isEntry, tableAt);
  // A recovered entry has the longer name, and so comes later.
  for (const key of storedNames(name).toSorted((a, b) => a.length - b.length)) {
    const id = /^(?:\.recovered)*\/(.*)/s.exec(key.slice(name.length))?.[1];
    if (id === undefined) continue;
    const entry = recall(key, isEntry);
    keys.push(key);
    if (entry === undefined) unread.push(key);
    else entries.set(id, entry);
  }
  return { name, entries: Object.fromEntries(entries), keys, unread };
}

/** Adds or replaces entries in a table that was just read. Those that are as before are not written. */
export function updateTable<T>({ name, entries, unread }: StoredTable<T>, changes: Table<T>): void {
  const values = new Map<string, T>();
  for (const [id, entry] of Object.entries(changes)) {
    if (JSON.stringify(entry) === JSON.stringify(entries[id])) continue;
    let table = name;
    while (unread.includes(`${table}/${id}`)) table += RECOVERED;
    values.set(`${table}/${id}`, entry);
  }
  rememberAll(values);
}
