/** Turns PDFs and images into the pages of a lecture, or replaces its PDF. Nothing is stored unless the file is usable. */
import { messageOf } from '../../../../engine/words.ts';
import { withItemsAt } from '../../../../course/lecture/edits.ts';
import {
  emptyLecture,
  type Lecture,
  type LectureItem,
  MAX_ITEMS,
} from '../../../../course/lecture/lecture.ts';
import {
  type ComparedPage,
  matchPages,
  pagesNeedingPictures,
} from '../../../../course/lecture/match-pages.ts';
import {
  DECK_LIMITS,
  decksUsedBy,
  isPageOf,
  isPdfName,
  pageItem,
  pagePlace,
} from '../../../../course/lecture/pages.ts';
import { replaceDeck, type Replacement } from '../../../../course/lecture/replace-deck.ts';
import { newId } from '../../../../app/own-lessons/own-lessons.ts';
import { addLecture } from '../storage/saved-lectures.ts';
import type { Deck } from './deck.ts';
import { saveDeck } from './deck-store.ts';
import { drawPage } from './draw-page.ts';
import { findDeck } from './find-deck.ts';
import { isPresentationFile, readDeck, tooLarge } from './read-deck.ts';
import type { DeckWork } from './useDeckReader.tsx';

export interface ImportedPages {
  readonly items: readonly LectureItem[];
  /** Why some files were left out, or will not look as they should. */
  readonly messages: readonly string[];
}

async function bytesOf(names: readonly string[]): Promise<number> {
  const decks = await Promise.all(names.map((name) => findDeck(name).catch(() => undefined)));
  return decks.reduce((sum, deck) => sum + (deck?.file.size ?? 0), 0);
}

const tooMany = (name: string): string =>
  `${name} does not fit, because a lecture has at most ${MAX_ITEMS} items. Start another lecture for it.`;

/** The pages to add to a lecture. Files are taken in the order of their names, so “Slide2” comes before “Slide10”. */
export async function importPages(
  lecture: Lecture,
  files: readonly File[],
  work: DeckWork,
): Promise<ImportedPages> {
  const items: LectureItem[] = [];
  const messages: string[] = [];
  const names = new Set(decksUsedBy(lecture));
  let bytes = await bytesOf([...names]);
  for (const file of files.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))) {
    work.onPhase(`Reading ${file.name}…`);
    try {
      const deck = await readDeck(file, work);
      const size = names.has(deck.name) ? 0 : deck.file.size;
      if (bytes + size > DECK_LIMITS.bytes) throw new Error(tooLarge(`${file.name} would make the slides`));
      if (lecture.items.length + items.length + deck.pages.length > MAX_ITEMS)
        throw new Error(tooMany(file.name));
      work.signal.throwIfAborted();
      await saveDeck(deck);
      if (deck.warning !== undefined) messages.push(deck.warning);
      bytes += size;
      names.add(deck.name);
      items.push(...deck.pages.map((page, i) => pageItem({ deck: deck.name, number: i + 1 }, page)));
    } catch (error) {
      work.signal.throwIfAborted();
      messages.push(messageOf(error));
    }
  }
  return { items, messages };
}

/** Saves a new lecture that shows these files, if any of them is usable. */
export async function importSlides(
  files: readonly File[],
  work: DeckWork,
): Promise<{ readonly keys: readonly string[]; readonly messages: readonly string[] }> {
  const key = newId();
  const blank = emptyLecture(key.replace('own', 'lecture'));
  const { items, messages } = await importPages(blank, files, work);
  const [first] = items;
  if (!first) return { keys: [], messages };
  const title = (isPdfName(pagePlace(first.target).deck) && first.title) || blank.title;
  return { keys: [await addLecture(withItemsAt({ ...blank, title }, 0, items), key)], messages };
}

const GRID = { width: 32, height: 18 };

/** The brightness of each cell of the grid. The page is drawn larger and then averaged, so that thin lines count. */
async function pictureOf(deck: Deck, number: number): Promise<Uint8ClampedArray> {
  const drawn = await drawPage({ deck, number }, { width: 8 * GRID.width, height: 8 * GRID.width });
  const context = Object.assign(document.createElement('canvas'), GRID).getContext('2d', {
    willReadFrequently: true,
  })!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(drawn, 0, 0, GRID.width, GRID.height);
  const { data } = context.getImageData(0, 0, GRID.width, GRID.height);
  return Uint8ClampedArray.from(
    { length: data.length / 4 },
    (_, i) => (data[4 * i]! + data[4 * i + 1]! + data[4 * i + 2]!) / 3,
  );
}

async function comparedPages(
  deck: Deck,
  others: Deck['pages'],
  { signal, onProgress }: DeckWork,
): Promise<readonly ComparedPage[]> {
  const pages: ComparedPage[] = [...deck.pages];
  for (const index of pagesNeedingPictures(pages, others)) {
    signal.throwIfAborted();
    pages[index] = { ...pages[index]!, picture: await pictureOf(deck, index + 1).catch(() => undefined) };
    onProgress?.(index + 1, pages.length);
  }
  return pages;
}

/** Without the old file, the titles of the items are all that is known about its pages. */
function titlesAsPages({ items }: Lecture, name: string): Deck['pages'] {
  const titles = new Map(
    items
      .filter((item) => isPageOf(item, name))
      .map(({ target, title }) => [pagePlace(target).number, title]),
  );
  const count = Math.min(DECK_LIMITS.pages, Math.max(...titles.keys()));
  return Array.from({ length: count }, (_, i) => ({
    title: titles.get(i + 1) ?? '',
    text: titles.get(i + 1) ?? '',
    aspect: 1,
  }));
}

/** Reads a revised PDF, and returns the function that puts it in place of the deck `name`. */
export async function prepareReplacement(
  lecture: Lecture,
  name: string,
  file: File,
  work: DeckWork,
): Promise<{ readonly replace: (current: Lecture) => Replacement; readonly warning: string | undefined }> {
  if (!isPresentationFile(file))
    throw new Error(`${file.name} is not a PDF. Choose the new version of the slides.`);
  work.onPhase(`Reading ${file.name}…`);
  const deck = await readDeck(file, work);
  const others = decksUsedBy(lecture).filter((other) => other !== name);
  if ((await bytesOf(others)) + deck.file.size > DECK_LIMITS.bytes)
    throw new Error(tooLarge(`${file.name} would make the slides`));
  work.onPhase('Comparing the pages…');
  const old = await findDeck(name).catch(() => undefined);
  const before = { name, pages: old?.pages ?? titlesAsPages(lecture, name) };
  const matches = matchPages(
    old ? await comparedPages(old, deck.pages, work) : before.pages,
    await comparedPages(deck, before.pages, work),
  );
  const replace = (current: Lecture): Replacement => replaceDeck(current, before, deck, matches);
  if (replace(lecture).lecture.items.length > MAX_ITEMS) throw new Error(tooMany(file.name));
  work.signal.throwIfAborted();
  await saveDeck(deck);
  return { replace, warning: deck.warning };
}
