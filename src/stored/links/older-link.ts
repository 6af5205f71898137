/** Translates the address of a link that was made with another version of its lesson. */
import { resolveLink } from './resolve-link.ts';
import { editionIn } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { editionOfLink, editionsOf, fitOfLink, loadEdition } from '../editions/editions.ts';
import { type LessonRoute, openLesson } from './open-lesson.ts';
import type { LessonSource } from '../editions/lesson-called.ts';
import { chooseEdition } from '../editions/choose-edition.ts';
import type { EditionEntry } from '../editions/edition-entry.ts';
import { sameContent } from '../../engine/fingerprint.ts';

/** The moments of the script that a link's branches start from. Those in `also` count from the branch on screen. */
function forksOf({ from, run, also = '' }: LessonRoute): readonly number[] {
  if (run !== undefined) return [];
  const shown = from === undefined ? [] : [from];
  const others = also.split(',').map((branch) => Number.parseInt(branch, 10));
  return [...shown, ...others.filter((index) => index < (shown[0] ?? Infinity))];
}

/** Figures are no part of a lesson's script, so an unchanged script may have lost the run in which a what-if began. */
async function hasRun(lesson: Lesson, route: LessonRoute, source: LessonSource): Promise<boolean> {
  const [protocol, second] = await Promise.all(
    [lesson, lesson.beside].map(async (run) => run && source.protocol(run.protocol)),
  );
  const { lessonPlayer, warning } = openLesson(lesson, protocol!, second && { protocol: second }, {
    page: 'lesson',
    lesson: lesson.id,
    step: route.step,
    stopNumber: route.stopNumber,
    run: route.run,
  });
  lessonPlayer.close();
  return warning === undefined;
}

/** Of the editions that fit the link as well as `linked` does, the first that has its run. */
async function editionWithRun(
  route: LessonRoute,
  linked: EditionEntry,
  source: LessonSource,
): Promise<Lesson | undefined> {
  const load = ({ release }: EditionEntry): Promise<Lesson | undefined> =>
    loadEdition(route.lesson, release).catch(() => undefined);
  const found = await chooseEdition(editionsOf(route.lesson), async (edition) => {
    const lesson = sameContent(fitOfLink(route, edition), fitOfLink(route, linked)) && (await load(edition));
    return lesson && (await hasRun(lesson, route, source)) ? [] : false;
  });
  return found && load(found);
}

/** The lesson to open and the address within it. `mayBeEarlier`: see `resolveLink`. */
export async function translateRoute(
  route: LessonRoute,
  source: LessonSource,
  mayBeEarlier: boolean,
): Promise<readonly [Lesson | undefined, LessonRoute]> {
  const event = (route.from ?? route.run) === undefined ? /^event\.(\d+)/.exec(route.why ?? '') : null;
  const link = {
    ...route,
    step: route.step ?? '1',
    forks: forksOf(route),
    cited: event ? Number(event[1]) : undefined,
  };
  const edition = await editionOfLink(route);
  const found = await resolveLink(
    link,
    source,
    edition && (() => loadEdition(route.lesson, edition.release)),
    mayBeEarlier,
  );
  if (!found) return [undefined, route];
  const { lesson, step, stopNumber, notice, keepsBranches } = found;
  const isInFigure = route.run !== undefined && edition && mayBeEarlier && !editionIn(lesson.id);
  if (isInFigure && !(await hasRun(lesson, { ...route, step, stopNumber }, source))) {
    const earlier = await editionWithRun(route, edition, source);
    if (earlier) return [earlier, { ...route, lesson: earlier.id }];
  }
  // A what-if in a figure's run has a checksum of its own, which `openLesson` compares.
  const isKept = keepsBranches || (route.run !== undefined && notice === undefined);
  // The checksum covers the first run's fork. Other moments are only numbers, which another script gives another meaning.
  const isSameScript = route.rev === undefined || route.rev.split('.')[1] === lesson.script;
  const branches = !isKept
    ? {
        from: undefined,
        userActions: '',
        at: undefined,
        beside: undefined,
        also: '',
        ...(route.run !== undefined && { run: undefined, move: undefined }),
      }
    : !isSameScript && {
        beside: undefined,
        at: (route.from ?? route.run) === undefined ? undefined : route.at,
      };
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
