/** Imports the lecture that `parley class LECTURE` holds. Once it is in this browser, it outlasts a failure of the server. */
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { LECTURE_FOLDER, PASSWORD_HEADER } from '../../../../playback/links/class-addresses.ts';
import { keepClassPassword } from '../../../../app/shell/class-password.ts';
import { deckList } from '../decks/deck-list.ts';
import { decksOf } from '../decks/find-deck.ts';
import { findLecture } from '../storage/find-lecture.ts';
import { isUnsavedLecture, savedLecture } from '../storage/saved-lectures.ts';
import { importLectureFiles } from './import.ts';

export interface ClassLecture {
  readonly key: string;
  readonly warnings: readonly string[];
  /** Where the open room is in this lecture. Empty if there is none. */
  readonly path: readonly string[];
}

const OUTDATED =
  'This address is incomplete, or from an earlier start of “parley class”. Open the lecturer’s address that it printed last.';

function unreachable(): never {
  throw new Error(
    'The class server cannot be reached. Start “parley class” again, and open the address that it prints.',
  );
}

async function download(secret: string): Promise<File> {
  if (!/^[\da-f]+$/.test(secret)) throw new Error(OUTDATED);
  const answer = await fetch(LECTURE_FOLDER + secret).catch(unreachable);
  if (answer.status === 403)
    throw new Error(
      'This address works only on the computer that runs “parley class”. To present from another, start it with --url.',
    );
  if (answer.status >= 500) unreachable();
  if (!answer.ok) throw new Error(OUTDATED);
  keepClassPassword(decodeURIComponent(answer.headers.get(PASSWORD_HEADER) ?? ''));
  return new File([await answer.arrayBuffer().catch(unreachable)], 'lecture.zip');
}

/** The room may have been opened in an earlier copy of the lecture. */
async function openPlaceIn({ id }: Lecture): Promise<readonly string[]> {
  const place = (await import('../../class/room-place.ts').catch(() => undefined))?.placeOfOpenRoom();
  return place && (await savedLecture(place.key))?.id === id ? place.path : [];
}

/** Rejects with a message for the user. */
export async function importClassLecture(secret: string): Promise<ClassLecture> {
  const work = { signal: new AbortController().signal, onPhase: () => undefined };
  const { keys, messages } = await importLectureFiles([await download(secret)], work);
  const [key] = keys;
  if (key === undefined) throw new Error(messages.join(' '));
  const warnings = [...messages];
  const lecture = await findLecture(key);
  const { missing } = await decksOf(lecture);
  if (missing.length > 0)
    warnings.push(
      `The file came without ${deckList(missing)}. Edit the lecture, and choose what is missing.`,
    );
  if (isUnsavedLecture(key))
    warnings.push(
      'This browser’s storage is full or blocked, so the lecture is kept only until you close or reload the page.',
    );
  return { key, warnings, path: await openPlaceIn(lecture) };
}
