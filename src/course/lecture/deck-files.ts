/** Connects the names of decks in a lecture file with the files that came with it. */
import { filePathOf } from '../lesson/files/image-data.ts';
import type { Lecture } from './lecture.ts';
import { deckLabel, isPdfName, pagePlace, pageTarget } from './pages.ts';

export const baseName = (path: string): string => path.replace(/^.*[/\\]/, '');

/** With its final slash, or empty. */
export const folderOf = (path: string): string => path.replace(/[^/\\]*$/, '');

/** File systems differ in case and in how they store accents. */
const comparable = (path: string): string =>
  new URL(path.split(/[/\\]/).map(encodeURIComponent).join('/'), 'file:///').pathname;

const spellings: readonly ((path: string) => string)[] = [
  (path) =>
    comparable(
      path
        .normalize('NFC')
        .toLowerCase()
        .replace(/\p{Cs}/gu, ''),
    ),
  // A browser does not reveal the folder of a chosen file.
  (path) => baseName(path).normalize('NFC').toLowerCase(),
];

/** Windows writes the names in an archive in a code page that it does not name, so their other letters can only be skipped. */
const asciiOf = (path: string): string =>
  baseName(path)
    .toLowerCase()
    .replace(/[^ -~]+/g, '?');
const isMisread = (path: string): boolean => /^[\0-\xff]*$/.test(path) && /[\x80-\xa5\xe1]/.test(path);

/** The one file that has the name of a deck, seen from the lecture file at `from`. */
export function fileNamed<F extends { readonly name: string }>(
  deck: string,
  from: string,
  files: readonly F[],
): F | undefined {
  const folder = folderOf(from);
  for (const [i, spelled] of spellings.entries()) {
    const wanted = [deck, filePathOf(deck)].map((path) => spelled(folder + path));
    // Another lecture's folder may have other slides of the same name.
    const found = files.filter(
      ({ name }) => (i === 0 || name.startsWith(folder)) && wanted.includes(spelled(name)),
    );
    if (found.length === 1) return found[0];
  }
  const misread = files.filter(
    ({ name }) => name.startsWith(folder) && isMisread(baseName(name)) && asciiOf(name) === asciiOf(deck),
  );
  return misread.length === 1 ? misread[0] : undefined;
}

/** For a target that does not start with the name of a PDF or image. */
export const PAGE_SYNTAX = 'write page=slides.pdf/3, or page="week 3.pdf/3" if the name has spaces';

/** Whether Parley named the deck after its content, which can then be recognized under any file name. */
export const isNamedByContent = (deck: string): boolean => deckLabel(deck) !== deck;

const contentOf = (deck: string): string | undefined => /-([\da-f]{14})\.\w+$/.exec(deck)?.[1];

export const hasSameContent = (deck: string, other: string): boolean =>
  isNamedByContent(deck) && contentOf(deck) === contentOf(other);

/** The files that could have the content of a deck. */
export const candidatesFor = <F extends { readonly name: string }>(
  deck: string,
  files: readonly F[],
): readonly F[] =>
  isNamedByContent(deck) ? files.filter(({ name }) => isPdfName(name) === isPdfName(deck)) : [];

export function withDecksRenamed(lecture: Lecture, names: ReadonlyMap<string, string>): Lecture {
  const items = lecture.items.map((item) => {
    const { deck, number } = pagePlace(item.target);
    const name = item.kind === 'page' ? names.get(deck) : undefined;
    return name === undefined || name === deck
      ? item
      : { ...item, target: pageTarget({ deck: name, number }) };
  });
  return items.every((item, i) => item === lecture.items[i]) ? lecture : { ...lecture, items };
}
