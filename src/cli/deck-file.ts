/** Opens the PDFs and images that a lecture shows, on disk or in its archive. */
import { readdirSync, statSync } from 'node:fs';
import { imageMeta } from 'image-meta';
import { dirname, join } from '../node/files/paths.ts';
import {
  baseName,
  candidatesFor,
  fileNamed,
  hasSameContent,
  PAGE_SYNTAX,
} from '../course/lecture/deck-files.ts';
import { isDeckName } from '../course/lecture/archive.ts';
import { deckName } from '../course/lecture/deck-name.ts';
import { DECK_LIMITS, deckLabel, isPdfName } from '../course/lecture/pages.ts';
import type { LessonFile } from '../course/lesson/files/file.ts';
import { filePathOf } from '../course/lesson/files/image-data.ts';
import { fileOnDisk } from './lesson-file.ts';
import { inspectPdf, type PdfFacts } from './pdf-pages.ts';

export interface DeckFile extends PdfFacts {
  /** The name that it gets from its content. */
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface DeckError {
  readonly message: string;
  readonly hint: string;
}

/** Opens a deck by the name that the lecture has for it. Never rejects. */
export type DeckOpener = (name: string) => Promise<DeckFile | DeckError>;

export const SMALLER_SLIDES = 'export the slides with a lower image quality, or split the lecture';

function imageType(bytes: Uint8Array): string | undefined {
  try {
    const { type = '', width } = imageMeta(bytes);
    return isDeckName(`.${type}`) && width ? type : undefined;
  } catch {
    return undefined;
  }
}

async function readDeckFile(file: LessonFile, name: string): Promise<DeckFile | DeckError> {
  const error = (why: string, hint: string): DeckError => ({
    message: `"${baseName(file.name)}" ${why}`,
    hint,
  });
  if (file.size > DECK_LIMITS.bytes)
    return error('is larger than 100 MB, the limit for one lecture', SMALLER_SLIDES);
  const buffer = await file.arrayBuffer().catch(() => undefined);
  if (!buffer) return error('could not be read', 'check its permissions');
  const bytes = new Uint8Array(buffer);
  if (!isPdfName(file.name)) {
    const type = imageType(bytes);
    return type === undefined
      ? error(
          'is damaged, or is not a PDF, PNG, JPEG, GIF, WebP or SVG file',
          'export it in one of these formats',
        )
      : { name: deckName(name, type, bytes), bytes, pageCount: 1 };
  }
  const facts = await inspectPdf(bytes);
  if (facts === 'locked') return error('is protected by a password', 'export the slides again without one');
  if (facts === 'damaged') return error('is damaged, or is not a PDF', 'export the slides again');
  if (facts.pageCount > DECK_LIMITS.pages)
    return error(
      `has ${facts.pageCount} pages, and the limit is ${DECK_LIMITS.pages}`,
      'split it into several lectures',
    );
  return { name: deckName(name, 'pdf', bytes), bytes, ...facts };
}

async function withContentOf(name: string, files: readonly LessonFile[]): Promise<LessonFile | undefined> {
  for (const file of candidatesFor(name, files).filter(({ size }) => size <= DECK_LIMITS.bytes)) {
    const buffer = await file.arrayBuffer().catch(() => new ArrayBuffer(0));
    if (hasSameContent(name, deckName(name, 'pdf', new Uint8Array(buffer)))) return file;
  }
  return undefined;
}

/** The decks among the files that were unpacked with the lecture file `from`. */
export const decksAmong =
  (from: string, files: readonly LessonFile[], remedy = 'add the file to the archive'): DeckOpener =>
  async (name) => {
    const decks = files.filter((file) => isDeckName(file.name));
    const file = fileNamed(name, from, decks) ?? (await withContentOf(name, decks));
    if (file) return await readDeckFile(file, name);
    if (!isDeckName(name))
      return { message: `"${name.slice(0, 100)}" is not the name of a PDF or image`, hint: PAGE_SYNTAX };
    const other = fileNamed(deckLabel(name), from, files);
    return {
      message: `the slides "${name.slice(0, 100)}" were not found`,
      hint: other
        ? `"${baseName(other.name)}" is another version of them; import the lecture and choose Replace PDF`
        : `${remedy}, or correct page=`,
    };
  };

function filesOfFolder(folder: string): readonly LessonFile[] {
  try {
    return readdirSync(folder)
      .map((name) => join(folder, name))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
      .map(fileOnDisk);
  } catch {
    return [];
  }
}

/** The decks at the paths that a lecture file gives, from its own folder. */
export const decksBeside =
  (lectureFile: string): DeckOpener =>
  (name) => {
    const files = filesOfFolder(dirname(join(dirname(lectureFile), filePathOf(name))));
    return decksAmong(fileOnDisk(lectureFile).name, files, 'put the file beside the lecture')(name);
  };
