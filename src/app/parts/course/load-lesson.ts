/** Loads the lesson that an address names. The code for links from other versions is fetched only for those. */
import { lessons } from 'virtual:lessons';
import type { LessonSource } from '../../../course/compat/lesson-source.ts';
import { currentLessonId } from '../../../course/compat/moved-lessons.ts';
import { isCurrent } from '../../../course/compat/revision.ts';
import type { LessonEntry } from '../../../course/lesson/course/catalog.ts';
import { isArchived, plainId } from '../../../course/lesson/ids/id.ts';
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

const course: LessonSource = {
  protocol: loadForLesson,
  async lesson(id) {
    const entry = entryOf(id);
    if (!entry) return undefined;
    const [{ lesson }, protocol] = await Promise.all([entry.load(), loadForLesson(entry.protocol)]);
    if (!isArchived(id) || !protocol) return lesson;
    return (await (await import('./older-link.ts')).archivedLesson(id, course)) ?? lesson;
  },
};

/** The lesson, and the address translated into its terms. `own` is the user's own lesson, if the address names one. */
export async function loadLesson(
  wanted: AnyLessonRoute,
  own?: Lesson,
): Promise<{ readonly loaded: LoadedLesson; readonly route: AnyLessonRoute } | undefined> {
  let route = wanted;
  // An archived script has no summary or task, so it ends on the last page of the current lesson.
  const id = route.page === 'end' && isArchived(route.lesson) ? plainId(route.lesson) : route.lesson;
  let lesson = own ?? (await course.lesson(id));
  if (lesson && route.page === 'lesson' && route.step !== undefined) {
    const { step, stop, rev } = route;
    // `task` is an alias of the summary, where the task is, unless a step has that id.
    if (step === 'task' && stepCalled(lesson, step) < 0)
      return loadLesson({ page: 'end', lesson: route.lesson }, own);
    const isAsReleased = (rev ?? stop) === undefined && (await entryOf(id)?.load())?.isAsReleased;
    const hasStep = lesson.id === id && lesson.steps.some((one) => one.id === step);
    if (!hasStep || (namesMoment(route) && !isAsReleased && !isCurrent(rev, lesson))) {
      const { openOlderLink } = await import('./older-link.ts');
      [lesson, route] = await openOlderLink(
        route,
        own ? { ...course, lesson: () => Promise.resolve(own) } : course,
      );
    }
  }
  const loaded = lesson && (await withRuns(lesson));
  return loaded && { loaded, route };
}
