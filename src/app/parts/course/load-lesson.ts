/** Loads the lesson that an address names. The code for links from other versions is fetched only for those. */
import { bareProtocol } from '../../../protocols/index.ts';
import { lessons } from 'virtual:lessons';
import type { LessonSource } from '../../../stored/links/lesson-source.ts';
import { currentLessonId } from '../../../stored/ids/moved-lessons.ts';
import { isCurrent } from '../../../stored/links/revision.ts';
import { CURRENT_RELEASE } from '../../../course/lesson/course/version.ts';
import type { LessonEntry } from '../../../course/lesson/course/catalog.ts';
import { DEMO_PREFIX, editionIn, plainId } from '../../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../../course/lesson/lesson.ts';
import { namesMoment, type Route } from '../../../playback/links/route.ts';
import { type LoadedLesson, loadForLesson, withRuns } from './loaded-lesson.ts';

/** An address of any page that shows a lesson. */
export type AnyLessonRoute = Extract<Route, { lesson: string }>;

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
  const { editionNamedIn, loadEdition } = await import('../../../stored/editions/editions.ts');
  const edition = editionNamedIn(id);
  return edition ? loadEdition(id, edition.release, current) : current;
}

/** The lesson, and the address translated into its terms. `own` is the user's own lesson, if the address names one. */
export async function loadLesson(
  wanted: AnyLessonRoute,
  own?: Lesson,
): Promise<{ readonly loaded: LoadedLesson; readonly route: AnyLessonRoute } | undefined> {
  const source: LessonSource = {
    protocol: loadForLesson,
    lesson: own ? () => Promise.resolve(own) : lessonCalled,
  };
  let route = wanted;
  let lesson = await source.lesson(route.lesson);
  if (lesson && route.page === 'lesson' && route.step !== undefined) {
    const { step, rev } = route;
    // `task` is an alias of the summary, where the task is, unless a step has that id.
    if (step === 'task' && stepCalled(lesson, step) < 0)
      return loadLesson({ page: 'end', lesson: route.lesson }, own);
    const hasStep =
      plainId(lesson.id) === plainId(route.lesson) && lesson.steps.some((one) => one.id === step);
    if (!hasStep || route.run || (namesMoment(route) && !isCurrent(rev, lesson)))
      [lesson, route] = await (
        await import('../../../stored/links/older-link.ts')
      ).openOlderLink(route, source);
  }
  const loaded = lesson && (await withRuns(lesson));
  return loaded && { loaded, route };
}
