/** Finds the lesson that an address of the editor names. What the user does not own is copied first. */
import { DEMO_PREFIX, isOwn, plainId } from '../../course/lesson/ids/id.ts';
import { EMBEDDED_LESSON_ID } from '../../playback/links/embedded-source.ts';
import { editionNamedIn, releasedCourse } from '../../stored/editions/editions.ts';
import { importLesson, newId, type OwnLesson, ownLesson } from '../../app/own-lessons/own-lessons.ts';
import { demoMarkdown } from './demo-markdown.ts';
import { bundledLessons, sourceOf } from './templates.ts';

async function lessonText(id: string): Promise<string | undefined> {
  const card = bundledLessons().find((one) => one.id === id);
  return card && sourceOf(card);
}

/** The text of a lesson or demonstration of the course, in the edition that its id names. */
export async function originalText(address: string): Promise<string | undefined> {
  const [id, edition] = [plainId(address), editionNamedIn(address)];
  const earlier = edition && (await releasedCourse(edition.release));
  const textOf = async (lesson: string): Promise<string | undefined> =>
    earlier ? earlier.lessons[lesson] : await lessonText(lesson);
  if (!id.startsWith(DEMO_PREFIX)) return textOf(id);
  const demo = (earlier ?? (await import('virtual:demos'))).demos.find(({ lesson }) => lesson.id === id);
  const source = demo && (await textOf(demo.source));
  return source && demoMarkdown(demo, source);
}

/** A copy that is still unchanged is used again, and any other is left as it is. Rejects if a download fails. */
export async function lessonToEdit(id: string): Promise<OwnLesson | undefined> {
  if (isOwn(id) && id !== EMBEDDED_LESSON_ID) return ownLesson(id);
  // An own lesson has no corrections, so it starts from today's edition.
  const markdown =
    id === EMBEDDED_LESSON_ID ? (await ownLesson(id))?.markdown : await originalText(plainId(id));
  if (markdown === undefined) return undefined;
  return ownLesson(await importLesson({ id: newId(), markdown, changed: Date.now() }));
}
