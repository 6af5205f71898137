/** Translates the address of a link that was made with another version of its lesson. */
import type { LessonSource } from '../../../course/compat/lesson-source.ts';
import { resolveLink } from '../../../course/compat/resolve-link.ts';
import type { Lesson } from '../../../course/lesson/lesson.ts';
import { namesMoment } from '../../../playback/links/route.ts';
import type { LessonRoute } from './open-lesson.ts';

export { archivedLesson } from '../../../course/compat/archived-lesson.ts';

/** The moments of the script that a link's branches start from. Those in `also` count from the branch on screen. */
function forksOf({ from, userActions, run, also = '' }: LessonRoute): readonly number[] {
  if (run !== undefined) return [];
  const shown = userActions && from !== undefined ? [from] : [];
  const others = also.split(',').map((branch) => Number.parseInt(branch, 10));
  return [...shown, ...others.filter((index) => index < (shown[0] ?? Infinity))];
}

/** The lesson to open and the address within it. `mayReplay`: see `resolveLink`. */
export async function translateRoute(
  route: LessonRoute,
  source: LessonSource,
  mayReplay: boolean,
): Promise<readonly [Lesson | undefined, LessonRoute]> {
  const found = await resolveLink(
    { ...route, step: route.step ?? '1', isMoment: namesMoment(route), forks: forksOf(route) },
    source,
    mayReplay,
  );
  if (!found) return [undefined, route];
  const { lesson, step, stopNumber, notice, keepsBranches } = found;
  // A what-if in a figure's run has a checksum of its own, which `openLesson` compares.
  const branches =
    keepsBranches || (route.run !== undefined && notice === undefined) ? {} : { userActions: '', also: '' };
  return [
    lesson,
    {
      ...route,
      lesson: lesson.id,
      step,
      stopNumber,
      notice: route.isResumed ? undefined : notice,
      ...branches,
    },
  ];
}

/** A student who resumes, a graded exercise and an embedded lesson need the current text, so they get no replay. */
export function openOlderLink(route: LessonRoute, source: LessonSource): ReturnType<typeof translateRoute> {
  const host = document.documentElement.dataset.embed;
  const needsText =
    route.isResumed === true || host === 'splice' || (host !== undefined && !route.userActions);
  return translateRoute(route, source, !needsText);
}
