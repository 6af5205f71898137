/** Turns a step that search has found into an item. */
import { type Lecture, type LectureItem, newItem } from '../../../../course/lecture/lecture.ts';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import { ownLesson } from '../../../parts/own-lessons/own-lessons.ts';
import type { SearchItem } from '../../../learn/search/documents.ts';

/** The title is copied, so that the file is readable and a step that disappears can still be named. */
export const stepItem = ({ lesson, step, title }: SearchItem): LectureItem => ({
  ...newItem('step', `${lesson}/${step}`),
  title,
});

/** The text of the step's lesson, if it is the user's own. */
export async function lessonsFor({ lesson }: SearchItem): Promise<Lecture['lessons'] | undefined> {
  const own = isOwn(lesson!) ? await ownLesson(lesson!) : undefined;
  return own && { [lesson!]: own.markdown };
}
