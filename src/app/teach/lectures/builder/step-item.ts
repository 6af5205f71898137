/** Turns steps that search has found into an item. */
import { type Lecture, type LectureItem, newItem } from '../../../../course/lecture/lecture.ts';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import { ownLesson } from '../../../parts/own-lessons/own-lessons.ts';
import type { SearchItem } from '../../../learn/search/documents.ts';

/** A lesson is added without its optional steps. One step's title is copied, so that it can still be named if it disappears. */
export function stepsItem(found: readonly SearchItem[]): LectureItem {
  const [{ lesson, step, title }] = found as [SearchItem];
  const last = found.findLast(({ isOptional }) => !isOptional)?.step ?? step;
  return { ...newItem('step', `${lesson}/${step}`), ...(last === step ? { title } : { to: last }) };
}

/** The text of the step's lesson, if it is the user's own. */
export async function lessonsFor({ lesson }: SearchItem): Promise<Lecture['lessons'] | undefined> {
  const own = isOwn(lesson!) ? await ownLesson(lesson!) : undefined;
  return own && { [lesson!]: own.markdown };
}
