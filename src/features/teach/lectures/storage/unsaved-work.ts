/** Whether closing the page would lose some of a lecture. */
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { decksUsedBy } from '../../../../course/lecture/pages.ts';
import { isUnsavedDeck } from '../decks/deck-store.ts';
import { isUnsavedLecture } from './saved-lectures.ts';

/** True if the browser refused to store the lecture or one of its PDFs and images. */
export const hasUnsavedParts = (key: string, lecture: Lecture): boolean =>
  isUnsavedLecture(key) || decksUsedBy(lecture).some(isUnsavedDeck);
