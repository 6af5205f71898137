/** The door for links to lessons. The code for links from other versions is fetched only for those. */
import { editionIn, plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import { namesMoment, type Route } from '../../playback/links/route.ts';
import { currentLesson, type LessonSource } from '../editions/lesson-called.ts';
import type { FrameParams } from './frame-edition.ts';
import type { LessonRoute } from './open-lesson.ts';
import { isCurrent } from './revision.ts';

/** An address of any page that shows a lesson. */
export type AnyLessonRoute = Extract<Route, { lesson: string }>;

/** The lesson to open, and the address in its terms. Unless `mayBeEarlier`, it is the lesson that `source` gives. */
export async function restoreLink(
  route: AnyLessonRoute,
  source: LessonSource,
  mayBeEarlier: (route: LessonRoute) => boolean,
): Promise<readonly [Lesson | undefined, AnyLessonRoute]> {
  const lesson = await source.lesson(route.lesson);
  if (!lesson || route.page !== 'lesson' || route.step === undefined) return [lesson, route];
  const { step, rev } = route;
  // `task` is an alias of the summary, where the task is, unless a step has that id.
  if (step === 'task' && stepCalled(lesson, step) < 0) return [lesson, { page: 'end', lesson: route.lesson }];
  const hasStep = plainId(lesson.id) === plainId(route.lesson) && lesson.steps.some((one) => one.id === step);
  if (hasStep && !route.run && (!namesMoment(route) || isCurrent(rev, lesson))) return [lesson, route];
  return (await import('./older-link.ts')).translateRoute(route, source, mayBeEarlier(route));
}

/** A frame's address, with the edition that it was written for. docs/reference/embedding.md gives the rule. */
export async function restoreFrameLink(route: LessonRoute, params: FrameParams): Promise<LessonRoute> {
  if (editionIn(route.lesson)) return route;
  const current = await currentLesson(route.lesson);
  if (current && isCurrent(route.rev, current)) return route;
  return (await import('./frame-edition.ts')).withImpliedEdition(route, params, current);
}
