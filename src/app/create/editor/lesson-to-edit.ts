/** Finds the lesson that an address of the editor names. What the user does not own is copied first. */
import { DEMO_PREFIX, isOwn, plainId } from '../../../course/lesson/ids/id.ts';
import { EMBEDDED_LESSON_ID } from '../../../playback/links/embedded-source.ts';
import { importLesson, newId, type OwnLesson, ownLesson } from '../../parts/own-lessons/own-lessons.ts';
import { demoMarkdown } from './demo-markdown.ts';
import { bundledLessons, sourceOf } from './templates.ts';

async function lessonText(id: string): Promise<string | undefined> {
  const card = bundledLessons().find((one) => one.id === id);
  return card && sourceOf(card);
}

/** An earlier edition has no text here, so it is today's. */
export async function originalText(address: string): Promise<string | undefined> {
  if (address === EMBEDDED_LESSON_ID) return (await ownLesson(address))?.markdown;
  const id = plainId(address);
  if (!id.startsWith(DEMO_PREFIX)) return lessonText(id);
  const demo = (await import('virtual:demos')).demos.find(({ lesson }) => lesson.id === id);
  const source = demo && (await lessonText(demo.source));
  return source && demoMarkdown(demo, source);
}

/** A copy that is still unchanged is used again, and any other is left as it is. Rejects if a download fails. */
export async function lessonToEdit(id: string): Promise<OwnLesson | undefined> {
  if (isOwn(id) && id !== EMBEDDED_LESSON_ID) return ownLesson(id);
  const markdown = await originalText(id);
  if (markdown === undefined) return undefined;
  return ownLesson(await importLesson({ id: newId(), markdown, changed: Date.now() }));
}
