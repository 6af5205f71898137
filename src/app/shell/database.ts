import { createStore, type UseStore } from 'idb-keyval';

/** An IndexedDB store that opens on first use. Where IndexedDB is blocked, it rejects instead of throwing. */
export function openDatabase(name: string, storeName: string): UseStore {
  let opened: UseStore | undefined;
  return async (mode, work) => await (opened ??= createStore(name, storeName))(mode, work);
}
