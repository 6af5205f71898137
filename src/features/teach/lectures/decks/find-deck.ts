/** Finds a deck by its name: in the exported page, in this browser, in the window that opened this one, or in the site's project. */
import { isDeckName } from '../../../../course/lecture/archive.ts';
import { PAGE_SYNTAX } from '../../../../course/lecture/deck-files.ts';
import { DECKS_ELEMENT, decksInElement } from '../../../../course/lecture/encoded-deck.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { deckLabel, decksUsedBy, isPdfName } from '../../../../course/lecture/pages.ts';
import { loadProject } from '../../../../app/project/project.ts';
import { type Deck, READER_VERSION } from './deck.ts';
import { decodedDeck } from './deck-json.ts';
import { cacheDeck, deckOfOpener, savedDeck, updatePages } from './deck-store.ts';

let enclosed: ReadonlyMap<string, Deck> | undefined;

function enclosedDeck(name: string): Deck | undefined {
  enclosed ??= new Map(
    decksInElement(document.querySelector(`script#${DECKS_ELEMENT}`)?.textContent ?? '[]').map((deck) => [
      deck.name,
      decodedDeck(deck),
    ]),
  );
  return enclosed.get(name);
}

const shortLabel = (name: string): string => `“${deckLabel(name).slice(0, 60)}”`;

/** Downloaded when it is first shown, and not with the site, because it can be large. */
async function projectDeck(name: string): Promise<Deck | undefined> {
  const url = (await loadProject().catch(() => undefined))?.decks.find((deck) => deck.name === name)?.url;
  if (url === undefined) return undefined;
  const file = await fetch(url)
    .then((answer) => (answer.ok ? answer.blob() : undefined))
    .catch(() => undefined);
  if (!file)
    throw new Error(`the slides ${shortLabel(name)} could not be downloaded; check the network and reload`);
  const { readDeck } = await import('./read-deck.ts');
  const deck = { ...(await readDeck(new File([file], deckLabel(name)))), name };
  await cacheDeck(deck);
  return deck;
}

/** A list of lectures asks for all of their PDFs at once, and each needs a worker. */
let rereading: Promise<unknown> = Promise.resolve();

async function readAgain(deck: Deck): Promise<Deck> {
  const { readPdf } = await import('./read-deck.ts');
  const { pdf, pages, readBy } = await readPdf(deck.file, deckLabel(deck.name), {});
  pdf.close();
  const current = { ...deck, pages, readBy };
  await updatePages(current);
  return current;
}

/** A saved deck, with its pages as this version reads them if that is possible. */
async function currentDeck(name: string): Promise<Deck | undefined> {
  const deck = await savedDeck(name);
  if (!deck || !isPdfName(name) || (deck.readBy ?? 0) >= READER_VERSION) return deck;
  return (rereading = rereading.then(() => readAgain(deck)).catch(() => deck));
}

/** All items of a deck ask for it at once. */
const pending = new Map<string, Promise<Deck>>();

async function lookUp(name: string): Promise<Deck> {
  const deck =
    (import.meta.env.MODE === 'single' ? enclosedDeck(name) : undefined) ??
    (await currentDeck(name)) ??
    (await projectDeck(name)) ??
    deckOfOpener(name);
  if (deck) return deck;
  if (!isDeckName(name))
    throw new Error(`${shortLabel(name)} is not the name of a PDF or image; ${PAGE_SYNTAX}`);
  throw new Error(
    `the slides ${shortLabel(name)} are not in this browser; edit the lecture and choose their file`,
  );
}

/** Rejects with a message for the author. */
export function findDeck(name: string): Promise<Deck> {
  if (!pending.has(name))
    pending.set(
      name,
      lookUp(name).finally(() => pending.delete(name)),
    );
  return pending.get(name)!;
}

export interface LectureDecks {
  readonly decks: readonly Deck[];
  /** The names of those that were not found. */
  readonly missing: readonly string[];
}

export async function decksOf(lecture: Pick<Lecture, 'items'>): Promise<LectureDecks> {
  const names = decksUsedBy(lecture);
  const found = await Promise.all(names.map((name) => findDeck(name).catch(() => undefined)));
  return { decks: found.filter((deck) => deck !== undefined), missing: names.filter((_, i) => !found[i]) };
}
