/** Turns a lecture into a file, a link or an offline page. */
import { plural } from '../../../../engine/words.ts';
import { writeArchive } from '../../../../course/lecture/archive.ts';
import { pagesLeftOut } from '../../../../course/lecture/deck-files.ts';
import { decksElement } from '../../../../course/lecture/encoded-deck.ts';
import { type Lecture, lessonsUsedBy } from '../../../../course/lecture/lecture.ts';
import { deckLabel, isPdfName } from '../../../../course/lecture/pages.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { withoutNotes } from '../../../../course/lecture/private-notes.ts';
import { writeLecture } from '../../../../course/lecture/write.ts';
import { limits } from '../../../../course/lesson/limits.ts';
import { singleFileWith } from '../../../parts/own-lessons/single-file.ts';
import { loadProject } from '../../../parts/project/project.ts';
import type { AssignmentFormat } from '../../../../playback/links/embedded-source.ts';
import { LONGEST_LINK, packLesson } from '../../../../playback/links/short-link.ts';
import { createItemLoader } from '../content/load-items.ts';
import type { Deck } from '../decks/deck.ts';
import { encodedDeck } from '../decks/deck-json.ts';
import { deckList } from '../decks/deck-list.ts';
import type { LectureDecks } from '../decks/find-deck.ts';
import { resourcesElement } from '../decks/pdf-resources.ts';
import { resourcesUsedBy } from '../decks/used-resources.ts';
import { type IncludedNotes, withDecksFor } from './copied-decks.ts';

/** The text of a copy that contains every lesson that is not built in. */
export async function lectureText(lecture: Lecture, withNotes: boolean): Promise<string> {
  const lessons = { ...lecture.lessons };
  for (const { id, source } of (await loadProject())?.lessons ?? [])
    if (lessonsUsedBy(lecture).includes(id)) lessons[id] = (await source()).markdown;
  return writeLecture(withNotes ? { ...lecture, lessons } : withoutNotes({ ...lecture, lessons }));
}

export interface LectureCopy extends LectureDecks {
  readonly text: string;
}

/** Every export starts here, so that its text and its decks agree about the notes. Rejects with a message for the user. */
export async function lectureCopy(original: Lecture, notes: IncludedNotes): Promise<LectureCopy> {
  const { lecture, decks, missing } = await withDecksFor(original, notes);
  return { text: await lectureText(lecture, notes === 'all'), decks, missing };
}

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

/** Says which pages students could find in a copy although the lecture does not show them, such as solutions. Empty if there are none. */
export const leftOutWarning = (lecture: Lecture, decks: readonly Deck[]): string =>
  decks
    .flatMap(({ name, pages }) => {
      const count = pagesLeftOut(lecture, name, pages.length);
      return count === 0
        ? []
        : `${deckLabel(name)} is included whole, with ${plural(count, 'page')} that the lecture does not show.`;
    })
    .join(' ');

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
