/** A lecture and its decks as one file: a ZIP archive with the Markdown beside the decks, or an exported page. */
import { strToU8, Zip, ZipPassThrough, zipSync } from 'fflate';
import { fromBase64 } from '../encoding/base64.ts';
import type { LessonFile } from '../lesson/files/file.ts';
import { limits } from '../lesson/limits.ts';
import { splitPage } from './encoded-deck.ts';
import { DECK_LIMITS, isPdfName } from './pages.ts';
import { zipEntries, type ZipEntry } from './zip.ts';

/** The decks, the Markdown, and the image files that it may refer to. */
const ARCHIVE_BYTES = DECK_LIMITS.bytes + 2 * limits.fileBytes;
/** A page holds the decks in base64. */
const PAGE_BYTES = (4 / 3) * DECK_LIMITS.bytes + limits.pageBytes;
const ARCHIVE_FILES = 1000;

export const isArchiveName = (name: string): boolean => /\.zip$/i.test(name);
export const isMarkdownName = (name: string): boolean => /\.(md|markdown|txt)$/i.test(name);
export const isPageName = (name: string): boolean => /\.html?$/i.test(name);
export const isDeckName = (name: string): boolean => /\.(pdf|png|jpe?g|gif|webp|svg)$/i.test(name);

/** PDFs and images are compressed already, so they are only stored. */
export const writeArchive = (
  name: string,
  markdown: string,
  decks: ReadonlyMap<string, Uint8Array>,
): Uint8Array<ArrayBuffer> =>
  zipSync({
    [name]: strToU8(markdown),
    ...Object.fromEntries([...decks].map(([deck, bytes]) => [deck, [bytes, { level: 0 }]])),
  });

/** The checksum of a piece takes a few milliseconds. */
const PIECE_BYTES = 1 << 20;

/** Such an archive in pieces, for a page that must stay responsive while it is written. */
export async function* archivePieces(
  files: ReadonlyMap<string, Pick<Blob, 'arrayBuffer'>>,
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((error, piece) => {
    if (error) throw error;
    pieces.push(piece);
  });
  for (const [name, file] of files) {
    const [entry, bytes] = [new ZipPassThrough(name), new Uint8Array(await file.arrayBuffer())];
    zip.add(entry);
    for (let at = 0; at <= bytes.length; at += PIECE_BYTES) {
      entry.push(bytes.subarray(at, at + PIECE_BYTES), at + PIECE_BYTES > bytes.length);
      yield* pieces.splice(0);
    }
  }
  zip.end();
  yield* pieces;
}

const tooLarge = (name: string): Error =>
  new Error(
    `${name} is too large: the slides of one lecture are limited to 100 MB. Export them with a lower image quality, or split the lecture.`,
  );

const damaged = (name: string): Error =>
  new Error(
    `${name} could not be unpacked: it is damaged or has a password. Download it again, or unpack it yourself.`,
  );

const bufferOf = (file: LessonFile): Promise<ArrayBuffer> =>
  file.arrayBuffer().catch(() => {
    throw new Error(`${file.name} could not be read. Check that it is a file and is still there.`);
  });

const fileOf = (name: string, bytes: Uint8Array<ArrayBuffer>): LessonFile => ({
  name,
  size: bytes.length,
  arrayBuffer: () =>
    Promise.resolve((bytes.length === bytes.buffer.byteLength ? bytes : bytes.slice()).buffer),
});

function unlessDamaged<T>(name: string, unpack: () => T): T {
  try {
    return unpack();
  } catch {
    throw damaged(name);
  }
}

async function unpackPage(file: LessonFile): Promise<readonly LessonFile[] | undefined> {
  if (file.size > PAGE_BYTES) throw tooLarge(file.name);
  const parts = splitPage(new TextDecoder().decode(await bufferOf(file)));
  if (!parts) return undefined;
  return [
    fileOf(`${file.name}/index.html`, strToU8(parts.rest)),
    ...parts.decks.map(({ name, base64 }) =>
      fileOf(
        `${file.name}/${name}`,
        unlessDamaged(file.name, () => fromBase64(base64)),
      ),
    ),
  ];
}

const bytesOf = (entries: readonly ZipEntry[]): number => entries.reduce((sum, { size }) => sum + size, 0);

async function unpackArchive(file: LessonFile): Promise<readonly LessonFile[]> {
  if (file.size > ARCHIVE_BYTES) throw tooLarge(file.name);
  const archive = new Uint8Array(await bufferOf(file));
  const entries = unlessDamaged(file.name, () => zipEntries(archive));
  const unpack = ({ name, bytes }: ZipEntry): LessonFile =>
    fileOf(`${file.name}/${name}`, unlessDamaged(file.name, bytes));
  // A SCORM package, or an offline page that was zipped for sending.
  const page = entries.find(({ name }) => isPageName(name));
  if (page && !entries.some(({ name }) => isMarkdownName(name))) {
    if (page.size > PAGE_BYTES) throw tooLarge(file.name);
    const unpacked = unpack(page);
    return (await unpackPage(unpacked)) ?? [unpacked];
  }
  const wanted = entries.filter(({ name }) => isMarkdownName(name) || isDeckName(name));
  if (wanted.length > ARCHIVE_FILES)
    throw new Error(
      `${file.name} has more than ${ARCHIVE_FILES} files. Pack only the lecture and its slides.`,
    );
  if (
    bytesOf(wanted) > ARCHIVE_BYTES ||
    bytesOf(wanted.filter(({ name }) => isPdfName(name))) > DECK_LIMITS.bytes
  )
    throw tooLarge(file.name);
  return wanted.map(unpack);
}

/**
 * The texts, PDFs and images in an archive or in a page with decks, named as if it were their folder. Undefined for any other file.
 * Sizes are checked before anything is unpacked. Rejects with a message for the user.
 */
export async function unpackLectureFile(file: LessonFile): Promise<readonly LessonFile[] | undefined> {
  if (isArchiveName(file.name)) return await unpackArchive(file);
  return isPageName(file.name) ? await unpackPage(file) : undefined;
}
