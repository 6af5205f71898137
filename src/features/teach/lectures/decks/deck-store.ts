/** Stores decks in IndexedDB, apart from the lectures that name them. One that the browser refuses stays in memory until the page closes. */
import { delMany, get, keys, set, setMany, update } from 'idb-keyval';
import { deckLabel } from '../../../../course/lecture/pages.ts';
import { loadProject } from '../../../../app/project/project.ts';
import { openDatabase } from '../../../../app/shell/database.ts';
import { requestPersistence } from '../../../../app/shell/persistence.ts';
import { isDeckRecord, restoreDeck } from '../../../../stored/lectures/restore-deck.ts';
import { storedLecturesText } from '../storage/saved-lectures.ts';
import type { Deck } from './deck.ts';

const database = openDatabase('parley-decks', 'decks');

/**
 * WebKit refuses to store a Blob in a private window, so the file's bytes are stored instead. They have a record of their own,
 * because reading a record copies all of it.
 */
const BYTES = 'bytes/';

const remove = (name: string): Promise<void> => delMany([name, BYTES + name], database);

async function storedBytes(name: string): Promise<ArrayBuffer> {
  const bytes = await get<Uint8Array<ArrayBuffer>>(BYTES + name, database);
  if (!bytes) throw new Error(`${deckLabel(name)} is no longer in this browser. Import it again.`);
  return bytes.buffer;
}

const unsaved = new Map<string, Deck>();

export const isUnsavedDeck = (name: string): boolean => unsaved.has(name);

export async function savedDeck(name: string): Promise<Deck | undefined> {
  if (unsaved.has(name)) return unsaved.get(name);
  const found = await get<unknown>(name, database).catch(() => undefined);
  return isDeckRecord(found) ? restoreDeck(found, () => storedBytes(name)) : undefined;
}

/** The text in which the name of every deck that is in use occurs. */
const usesOfDecks = async (): Promise<string> =>
  (await storedLecturesText()) + JSON.stringify((await loadProject())?.decks ?? []);

/** The lecture that an import is still putting together does not name these yet. */
const savedByThisPage = new Set<string>();

/** Long enough for Undo in another tab to bring a deck back. */
const GRACE_MS = 24 * 3600_000;

/** Deletes the decks that no lecture has used for a while. Never rejects. */
export async function sweepDecks(graceMs = GRACE_MS): Promise<void> {
  try {
    const lectures = await usesOfDecks();
    for (const key of await keys<string>(database)) {
      const found = key.startsWith(BYTES) ? undefined : await get<unknown>(key, database);
      if (!isDeckRecord(found) || savedByThisPage.has(found.name)) continue;
      const { unusedSince, ...deck } = found;
      if (lectures.includes(deck.name)) {
        if (unusedSince !== undefined) await set(deck.name, deck, database);
      } else if (unusedSince === undefined && graceMs > 0)
        await set(deck.name, { ...deck, unusedSince: Date.now() }, database);
      else if (Date.now() - (unusedSince ?? 0) >= graceMs) await remove(deck.name);
    }
  } catch {
    // Without the list of lectures, nothing is known to be unused.
  }
}

/** Deletes those of these decks that no lecture uses, and returns them as copies in memory. Never rejects. */
export async function deleteUnusedDecks(names: readonly string[]): Promise<readonly Deck[]> {
  const deleted: Deck[] = [];
  try {
    const lectures = await usesOfDecks();
    for (const name of names.filter((one) => !lectures.includes(one))) {
      const deck = await savedDeck(name);
      if (!deck) continue;
      deleted.push({ ...deck, file: new Blob([await deck.file.arrayBuffer()], { type: deck.file.type }) });
      unsaved.delete(name);
      await remove(name);
    }
  } catch {
    // The next sweep takes the rest.
  }
  return deleted;
}

/** Resolves to false if the browser's storage is blocked, or is full even without the decks that are no longer used. */
export async function cacheDeck({ name, file, pages, readBy }: Deck): Promise<boolean> {
  const record = { name, file: { size: file.size, type: file.type }, pages, readBy };
  const save = async (): Promise<void> =>
    setMany(
      [
        [BYTES + name, new Uint8Array(await file.arrayBuffer())],
        [name, record],
      ],
      database,
    );
  savedByThisPage.add(name);
  try {
    await save().catch(() => sweepDecks(0).then(save));
    unsaved.delete(name);
    return true;
  } catch {
    unsaved.set(name, { name, file, pages, readBy });
    Object.assign(globalThis, { parleyUnsavedDecks: unsaved });
    return false;
  }
}

/** Stores what was read from a deck, without writing its file again. Never rejects. */
export async function updatePages(deck: Deck): Promise<void> {
  const { name, pages, readBy } = deck;
  if (unsaved.has(name)) unsaved.set(name, deck);
  else
    await update<unknown>(
      name,
      (old) => (isDeckRecord(old) ? { ...old, pages, readBy } : old),
      database,
    ).catch(() => undefined);
}

/** Like `cacheDeck`, for a deck that cannot be downloaded again. */
export function saveDeck(deck: Deck): Promise<boolean> {
  requestPersistence();
  return cacheDeck(deck);
}

/** Lets the presenter view show a deck that only the memory of the audience's window holds. */
export function deckOfOpener(name: string): Deck | undefined {
  try {
    return (globalThis.opener as { parleyUnsavedDecks?: typeof unsaved } | null)?.parleyUnsavedDecks?.get(
      name,
    );
  } catch {
    // The opener is another site.
    return undefined;
  }
}
