/** Saves a copy of a lecture that the user may change. */
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { newId } from '../../../../app/own-lessons/own-lessons.ts';
import { saveDeck, savedDeck } from '../decks/deck-store.ts';
import { decksOf } from '../decks/find-deck.ts';
import { addLecture } from './saved-lectures.ts';
import { restoreLecture } from '../../../../stored/lectures/restore-lecture.ts';

/** Returns its key. A copy that is given the lecture's own `id` continues it: answers, results and votes count in both. */
export async function copyLecture(lecture: Lecture, id?: string): Promise<string> {
  const key = newId();
  // The copy must outlast the site or page that its decks came with.
  for (const deck of (await decksOf(lecture)).decks) if (!(await savedDeck(deck.name))) await saveDeck(deck);
  return addLecture({ ...(await restoreLecture(lecture)), id: id ?? key.replace('own', 'lecture') }, key);
}
