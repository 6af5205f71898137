/** Loads the lesson that an id names, whether the id is current, former or that of an edition. Editions are fetched only for those. */
import { lessons } from 'virtual:lessons';
import type { LessonEntry } from '../../course/lesson/course/catalog.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { DEMO_PREFIX, editionIn, plainId } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { bareProtocol } from '../../protocols/index.ts';
import { currentLessonId } from '../ids/moved-lessons.ts';

/** Loads lessons and protocols by id. */
export interface LessonSource {
  readonly lesson: (id: string) => Promise<Lesson | undefined>;
  readonly protocol: (id: string) => Promise<Protocol | undefined>;
}

/** The catalog entry of a bundled lesson, by its current or former id. */
export function entryOf(id: string): LessonEntry | undefined {
  const current = currentLessonId(plainId(id));
  return Object.hasOwn(lessons, current) ? lessons[current] : undefined;
}

/** Today's lesson or demonstration for an id of any edition. */
export async function currentLesson(id: string): Promise<Lesson | undefined> {
  if (id.startsWith(DEMO_PREFIX))
    return (await import('virtual:demos')).demos.find(({ lesson }) => lesson.id === plainId(id))?.lesson;
  const entry = entryOf(id);
  return entry && (await Promise.all([entry.load(), bareProtocol(entry.protocol)]))[0].lesson;
}

/** The edition that an id names, or else today's lesson. */
export async function lessonCalled(id: string): Promise<Lesson | undefined> {
  const current = await currentLesson(id);
  if ((editionIn(id) ?? CURRENT_RELEASE) === CURRENT_RELEASE) return current;
  const { editionNamedIn, loadEdition } = await import('./editions.ts');
  const edition = editionNamedIn(id);
  return edition ? loadEdition(id, edition.release, current) : current;
}

/** The edition that an id names, unless that is today's or no word of it has changed. */
export async function earlierEdition(id: string): Promise<Lesson | undefined> {
  const lesson = editionIn(id) === undefined ? undefined : await lessonCalled(id);
  return lesson && editionIn(lesson.id) ? lesson : undefined;
}
