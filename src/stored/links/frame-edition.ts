/** The edition that a frame was written for, if its address names none. No later release changes the answer. */
import { type EditionEntry, editionEntry } from '../editions/edition-entry.ts';
import { compareReleases, CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { editionId, plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import { editionOfLink, editionsOf } from '../editions/editions.ts';
import type { LessonRoute } from './open-lesson.ts';
import type { FrameRange } from './step-range.ts';
import { chooseEdition } from '../editions/choose-edition.ts';

/** The last manual that had no way to name an edition, and the last whose examples named none. */
const LIKELIEST = ['1.0.0', '1.1.0'] as const;

/** After the likeliest come `linked`, the earlier releases from the newest, and the later ones from the oldest. */
export function editionsInOrder(
  id: string,
  current: Lesson | undefined,
  linked?: EditionEntry,
): readonly EditionEntry[] {
  const all = editionsOf(id);
  return [
    ...LIKELIEST.flatMap((one) => all.filter(({ release }) => release === one)),
    ...(linked ? [linked] : []),
    ...all.filter(({ release }) => compareReleases(release, LIKELIEST[0]) < 0),
    ...all.filter(({ release }) => compareReleases(release, LIKELIEST[1]) > 0).reverse(),
    ...(current?.id === plainId(id) ? [editionEntry(current, CURRENT_RELEASE)] : []),
  ];
}

export interface FrameParams extends FrameRange {
  readonly host: string;
}

/** Empty unless the edition has both ends of the range, in that order. */
function framedSteps(edition: EditionEntry, { from, to }: FrameRange): EditionEntry['steps'] {
  if (to === undefined) return edition.steps;
  const first = from === '' ? 0 : stepCalled(edition, from);
  return first < 0 ? [] : edition.steps.slice(first, stepCalled(edition, to) + 1);
}

/** `stop` is an id, or a number from 0. */
export function hasStop(
  edition: EditionEntry,
  range: FrameRange,
  step: string,
  stop: string | number,
): boolean {
  const found = edition.steps[stepCalled(edition, step)];
  if (!found || !framedSteps(edition, range).includes(found)) return false;
  return typeof stop === 'number' ? stop < found.stops.length : found.stops.includes(stop);
}

export async function withImpliedEdition(
  route: LessonRoute,
  params: FrameParams,
  current: Lesson | undefined,
): Promise<LessonRoute> {
  const { lesson: id, step, stop, stopNumber = 0, rev } = route;
  const { from, to, host } = params;
  const linked = await editionOfLink(route);
  // Up to 0.7, Share wrote a stop's number without a revision. Every release since has looked for that moment.
  const isNumbered =
    rev === undefined &&
    linked !== undefined &&
    hasStop(linked, { from, to: undefined }, step ?? '1', stopNumber);
  const edition = await chooseEdition(editionsInOrder(id, current, linked), (one) => [
    !step || stepCalled(one, step) >= 0,
    !to || [from, to].every((end) => end === '' || stepCalled(one, end) >= 0),
    // A revision of no release comes from a fork or a later version.
    rev === undefined || one.release === (linked?.release ?? CURRENT_RELEASE),
    framedSteps(one, params).length > 0,
    !step || isNumbered || hasStop(one, params, step, stop ?? stopNumber),
    host !== 'splice' || framedSteps(one, params).some(({ isGraded }) => isGraded),
  ]);
  if (!edition || edition.release === CURRENT_RELEASE) return route;
  return {
    ...route,
    lesson: editionId(id, edition.release),
    ...(isNumbered && { rev: `1.${linked.script}` }),
  };
}
