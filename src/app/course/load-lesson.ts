/** Loads the lesson that an address names, with its protocols and its first picture. */
import type { Lesson } from '../../course/lesson/lesson.ts';
import { type LoadedLesson, loadForLesson, withRuns } from './loaded-lesson.ts';
import { lessonCalled, type LessonSource, entryOf } from '../../stored/editions/lesson-called.ts';
import { type AnyLessonRoute, restoreLink } from '../../stored/links/restore-link.ts';
import type { LessonRoute } from '../../stored/links/open-lesson.ts';
import { fetchPicture } from '../workbench/NetworkFigure.tsx';

/** A student resumes in today's course, and a frame has already chosen its edition, unless only another has its what-if. */
function mayOpenEarlier({ isResumed, from }: LessonRoute): boolean {
  const host = document.documentElement.dataset.embed;
  return !isResumed && host !== 'splice' && (host === undefined || from !== undefined);
}

/** The lesson, and the address translated into its terms. `own` is the user's own lesson, if the address names one. */
export async function loadLesson(
  wanted: AnyLessonRoute,
  own?: Lesson,
): Promise<{ readonly loaded: LoadedLesson; readonly route: AnyLessonRoute } | undefined> {
  // The lesson arrives before its protocol, so its picture can load meanwhile. `withRuns` reports a failure.
  entryOf(wanted.lesson)
    ?.load()
    .then(({ picture }) => picture && fetchPicture[picture]())
    .catch(() => undefined);
  const source: LessonSource = {
    protocol: loadForLesson,
    lesson: own ? () => Promise.resolve(own) : lessonCalled,
  };
  const [lesson, route] = await restoreLink(wanted, source, mayOpenEarlier);
  const loaded = lesson && (await withRuns(lesson));
  return loaded && { loaded, route };
}

/** A lesson as a release had it. Undefined if it had none with this id. */
export async function lessonIn(
  id: string,
  release: string,
): Promise<{ readonly loaded: LoadedLesson } | undefined> {
  const { hasEdition, loadEdition } = await import('../../stored/editions/editions.ts');
  const loaded = hasEdition(id, release) ? await withRuns(await loadEdition(id, release)) : undefined;
  return loaded && { loaded };
}
