/** Adds lectures from files and links to this browser. */
import { messageOf } from '../../../../engine/words.ts';
import { unpackLectureFile } from '../../../../course/lecture/archive.ts';
import { baseName, folderOf, withDecksRenamed } from '../../../../course/lecture/deck-files.ts';
import { isLectureText } from '../../../../course/lecture/detect.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import type { Problem } from '../../../../course/lesson/problem.ts';
import { isImageFile } from '../../../editor/image-files.ts';
import { importWarning, readFiles } from '../../../editor/import-files.ts';
import { unpack } from '../../../../playback/links/short-link.ts';
import { importSlides } from '../decks/import-decks.ts';
import { isPresentationFile } from '../decks/read-deck.ts';
import type { DeckWork } from '../decks/useDeckReader.tsx';
import { addLecture, isUnsavedLecture } from '../storage/saved-lectures.ts';
import { supplyDecks } from './supply-decks.ts';

/** `parley check` lists the rest. */
const MAX_SHOWN = 8;

const describe = ({ line, message, hint }: Problem): string =>
  `Line ${line}: ${message}${hint === undefined ? '' : ` (${hint})`}.`;

interface Imported {
  readonly keys: readonly string[];
  readonly messages: readonly string[];
}

const isSlides = (file: File): boolean => isPresentationFile(file) || isImageFile(file);

const joined = (results: readonly Imported[]): Imported => ({
  keys: results.flatMap(({ keys }) => keys),
  messages: results.flatMap(({ messages }) => messages).filter(Boolean),
});

const refused = (why: string): Imported => ({ keys: [], messages: [why] });

/** A lecture with errors in some items, or without its decks, is still imported. */
async function importText(
  markdown: string,
  name: string,
  slides: readonly File[],
  work: DeckWork,
): Promise<Imported & { readonly used: ReadonlySet<File> }> {
  const { lecture, problems, notices } = parseLecture(markdown);
  const messages: string[] = [];
  if (problems.length > 0)
    messages.push(`${name} was ${lecture ? 'imported, but has errors' : 'not imported'}.`);
  else if (notices.length > 0) messages.push(`${name} was imported. Check how these lines were read.`);
  messages.push(...[...problems, ...notices].slice(0, MAX_SHOWN).map(describe), importWarning(markdown));
  if (!lecture) return { keys: [], messages, used: new Set(slides) };
  const { names, used, messages: ofDecks } = await supplyDecks(lecture, name, slides, work);
  work.signal.throwIfAborted();
  return {
    keys: [await addLecture(withDecksRenamed(lecture, names))],
    messages: [...messages, ...ofDecks],
    used,
  };
}

/** Imports lectures with the PDFs and images that came with them. In an archive, other files are expected and ignored. */
async function importTogether(files: readonly File[], work: DeckWork, archive?: string): Promise<Imported> {
  const slides = files.filter(isSlides);
  if (slides.length > 0 && slides.length === files.length)
    return await importSlides(slides.map(withoutFolder), work);
  const results: Imported[] = [];
  const unused = new Set(archive === undefined ? slides.filter(isPresentationFile) : []);
  const ignored: string[] = [];
  for (const file of files.filter((other) => !isSlides(other))) {
    const images = slides.filter((other) => isImageFile(other) && other.name.startsWith(folderOf(file.name)));
    let text: string | undefined;
    const onError = (why: string): unknown =>
      archive === undefined ? results.push(refused(why)) : ignored.push(why);
    await readFiles([file, ...images.map(withoutFolder)], (read) => (text = read), onError, 'lecture');
    if (text === undefined || (archive !== undefined && !isLectureText(text))) continue;
    const result = await importText(text, file.name, slides, work);
    for (const used of result.used) unused.delete(used);
    results.push(result);
  }
  if (archive !== undefined && results.length === 0)
    return {
      keys: [],
      messages: [
        `There is no lecture in ${archive}. A lecture is a .md file that starts with the three lines ---, lecture: 1 and ---.`,
        ...ignored.slice(0, MAX_SHOWN),
      ],
    };
  const extra = [...unused].map(({ name }) =>
    refused(
      `${name} was left out, because it is not among the slides that the lecture was made with. To use it, edit the lecture and choose Add PDF or images, or Replace PDF.`,
    ),
  );
  return joined([...results, ...extra]);
}

const withoutFolder = (file: File): File => new File([file], baseName(file.name), { type: file.type });

async function unpacked(file: File, work: DeckWork): Promise<readonly File[] | undefined> {
  work.onPhase(`Reading ${file.name}…`);
  const inside = await unpackLectureFile(file);
  return (
    inside && (await Promise.all(inside.map(async (one) => new File([await one.arrayBuffer()], one.name))))
  );
}

/** Imports lecture files, archives, exported pages, and PDFs or images that make a new lecture. Rejects only if it is cancelled. */
export async function importLectureFiles(files: readonly File[], work: DeckWork): Promise<Imported> {
  const results: Imported[] = [];
  const loose: File[] = [];
  for (const file of files) {
    const inside = await unpacked(file, work).catch(messageOf);
    if (typeof inside === 'string') results.push(refused(inside));
    else if (inside) results.push(await importTogether(inside, work, file.name));
    else loose.push(file);
  }
  const all = joined([...results, await importTogether(loose, work)]);
  return all.keys.some(isUnsavedLecture) && all.keys.length > 1
    ? joined([
        all,
        refused(
          'This browser’s storage is full or blocked, so the lectures are kept only until you close the page.',
        ),
      ])
    : all;
}

/** Returns the key of the lecture, or rejects with a message for the user. */
export async function importLink(packed: string): Promise<string> {
  const unpacked = unpack(packed);
  if (!('markdown' in unpacked))
    throw new Error(
      !unpacked.ok && unpacked.why === 'newer'
        ? 'This link was made by a newer version of Parley. Update Parley and try again.'
        : 'This link is damaged or incomplete. Copy all of it, or ask for the lecture as a file.',
    );
  const { lecture, problems } = parseLecture(unpacked.markdown);
  if (!lecture) throw new Error(describe(problems[0]!));
  return await addLecture(lecture);
}
