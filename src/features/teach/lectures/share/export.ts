/** Turns a lecture into a file, a link or an offline page. */
import { writeArchive } from '../../../../course/lecture/archive.ts';
import { decksElement } from '../../../../course/lecture/encoded-deck.ts';
import { type Lecture, lessonsUsedBy } from '../../../../course/lecture/lecture.ts';
import { isPdfName } from '../../../../course/lecture/pages.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { writeLecture } from '../../../../course/lecture/write.ts';
import { limits } from '../../../../course/lesson/limits.ts';
import { singleFileWith } from '../../../../app/own-lessons/single-file.ts';
import { loadProject } from '../../../../app/project/project.ts';
import type { AssignmentFormat } from '../../../../playback/links/embedded-source.ts';
import { LONGEST_LINK, packLesson } from '../../../../playback/links/short-link.ts';
import { createItemLoader } from '../content/load-items.ts';
import { encodedDeck } from '../decks/deck-json.ts';
import { deckList } from '../decks/deck-list.ts';
import { decksOf, type LectureDecks } from '../decks/find-deck.ts';
import { resourcesElement } from '../decks/pdf-resources.ts';
import { resourcesUsedBy } from '../decks/used-resources.ts';

/** Which private notes a copy has: none, those on the second screen of its PDFs, or all. Only the last is not for students. */
export type IncludedNotes = 'none' | 'pdf' | 'all';

/** A copy contains every lesson that is not built in. */
async function withProjectLessons(lecture: Lecture): Promise<Lecture> {
  const lessons = { ...lecture.lessons };
  for (const { id, source } of (await loadProject())?.lessons ?? [])
    if (lessonsUsedBy(lecture).includes(id)) lessons[id] = (await source()).markdown;
  return { ...lecture, lessons };
}

export interface LectureCopy extends LectureDecks {
  readonly text: string;
}

async function copyWith(original: Lecture, notes: IncludedNotes, found: LectureDecks): Promise<LectureCopy> {
  const lecture = await withProjectLessons(original);
  if (notes === 'all') return { ...found, text: writeLecture(lecture) };
  const { forStudents } = await import('./for-students.ts');
  return { ...found, ...(await forStudents(lecture, found.decks, notes === 'pdf')) };
}

/** Every export starts here. Rejects with a message for the user. */
export const lectureCopy = async (lecture: Lecture, notes: IncludedNotes): Promise<LectureCopy> =>
  copyWith(lecture, notes, await decksOf(lecture));

/** The same without the decks, for a link. */
export const lectureText = async (lecture: Lecture, withNotes: boolean): Promise<string> =>
  (await copyWith(lecture, withNotes ? 'all' : 'none', { decks: [], missing: [] })).text;

/** The Markdown, in an archive with the decks if there are any. `stem` is the file's name without its ending. */
export async function lectureFile(
  { text, decks }: Pick<LectureCopy, 'text' | 'decks'>,
  stem: string,
): Promise<File> {
  if (decks.length === 0) return new File([text], `${stem}.md`, { type: 'text/markdown;charset=utf-8' });
  const files = new Map<string, Uint8Array>();
  for (const { name, file } of decks) files.set(name, new Uint8Array(await file.arrayBuffer()));
  return new File([writeArchive(`${stem}.md`, text, files)], `${stem}.zip`, { type: 'application/zip' });
}

/** The part of the link from `#` on, or undefined if the lecture does not fit. */
export function lectureLink(text: string): string | undefined {
  if (text.length > limits.characters) return undefined;
  const link = packLesson('', text).replace('#/s/', '#/lectures/link/');
  return link.length <= LONGEST_LINK ? link : undefined;
}

/** The title of a protocol that the lecture needs and that only this site's project has. */
export async function addedProtocolOf(lecture: Lecture): Promise<string | undefined> {
  const added = (await loadProject())?.protocols ?? [];
  const items = added.length > 0 ? await createItemLoader()(lecture) : [];
  return added.find(({ id }) =>
    items.some(({ target }) => id === target.protocol.id || id === target.beside?.protocol.id),
  )?.title;
}

/** The app, the lecture and its decks as one HTML page. Rejects with a message for the user. */
export async function lecturePage(
  { text, decks, missing }: LectureCopy,
  assignment?: AssignmentFormat,
): Promise<Blob> {
  const { lecture, problems } = parseLecture(text);
  if (!lecture) throw new Error(`The page could not be made: ${problems[0]!.message}.`);
  const needed = await addedProtocolOf(lecture);
  if (needed !== undefined)
    throw new Error(
      `${needed} is not built in, so a single HTML file cannot run this lecture. Share a link to this site instead.`,
    );
  if (missing.length > 0)
    throw new Error(
      `The page needs ${deckList(missing)}. Edit the lecture, and choose what is missing first.`,
    );
  return singleFileWith(text, lecture.title, {
    assignment,
    decks:
      decks.length === 0
        ? ''
        : decksElement(await Promise.all(decks.map(encodedDeck))) +
          resourcesElement(await resourcesUsedBy(decks)),
    hasPdf: decks.some(({ name }) => isPdfName(name)),
  });
}
