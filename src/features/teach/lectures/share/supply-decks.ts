/** Finds the decks of a lecture among the files that the user chose, and stores them. */
import { messageOf } from '../../../../engine/words.ts';
import {
  baseName,
  candidatesFor,
  fileNamed,
  folderOf,
  hasSameContent,
} from '../../../../course/lecture/deck-files.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { DECK_LIMITS, decksUsedBy } from '../../../../course/lecture/pages.ts';
import { saveDeck } from '../decks/deck-store.ts';
import { decksOf } from '../decks/find-deck.ts';
import { type ReadDeck, readDeck, tooLarge } from '../decks/read-deck.ts';
import type { DeckWork } from '../decks/useDeckReader.tsx';

export interface SuppliedDecks {
  /** The name under which each deck was stored, by the name that the lecture has for it. */
  readonly names: ReadonlyMap<string, string>;
  /** The files that were taken, or that a message is about. */
  readonly used: ReadonlySet<File>;
  readonly messages: readonly string[];
}

/** The name of a file may be a path, and `from` is that of the lecture file. Rejects only if it is cancelled. */
export async function supplyDecks(
  lecture: Lecture,
  from: string,
  files: readonly File[],
  work: DeckWork,
  wanted = decksUsedBy(lecture),
): Promise<SuppliedDecks> {
  const names = new Map<string, string>();
  const used = new Set<File>();
  const messages: string[] = [];
  const read = new Map<File, ReadDeck | undefined>();
  const { decks: present } = await decksOf(lecture);
  let bytes = present.reduce((sum, { file }) => sum + file.size, 0);

  async function deckIn(file: File): Promise<ReadDeck | undefined> {
    if (read.has(file)) return read.get(file);
    work.onPhase(`Reading ${baseName(file.name)}…`);
    const deck = await readDeck(file, work).catch((error: unknown) => {
      work.signal.throwIfAborted();
      used.add(file);
      messages.push(messageOf(error));
    });
    read.set(file, deck ?? undefined);
    return read.get(file);
  }

  async function fileFor(name: string): Promise<File | undefined> {
    const named = fileNamed(name, from, files);
    if (named) return named;
    const near = files.filter((file) => file.name.startsWith(folderOf(from)));
    for (const file of candidatesFor(name, near))
      if (hasSameContent(name, (await deckIn(file))?.name ?? '')) return file;
    return undefined;
  }

  for (const name of wanted) {
    const file = await fileFor(name);
    const deck = file && (await deckIn(file));
    if (!file || !deck) continue;
    if (!used.has(file) && !present.some((other) => other.name === name)) bytes += deck.file.size;
    used.add(file);
    if (bytes > DECK_LIMITS.bytes) {
      messages.push(tooLarge(`${file.name} would make the slides`));
      break;
    }
    work.signal.throwIfAborted();
    // Other copies of the lecture then find the deck too.
    const stored = hasSameContent(name, deck.name) && /^[\w.-]+$/.test(name) ? name : deck.name;
    if (!(await saveDeck({ ...deck, name: stored })))
      messages.push(
        `This browser’s storage is full or blocked, so ${baseName(file.name)} is kept only until you close the page. Delete other lectures, and import it again.`,
      );
    if (deck.warning !== undefined) messages.push(deck.warning);
    names.set(name, stored);
  }
  return { names, used, messages };
}
