/** The release in which each step and demonstration of a lecture was chosen: how a file writes it, and how it is inferred if the file does not. */
import {
  compareReleases,
  FIRST_WITH_DEMOS,
  currentPlace,
  releasedOutline,
  releasesWithLectures,
  currentStepIds,
  UNRECORDED,
} from '../../stored/editions/released-steps.ts';
import { CURRENT_RELEASE } from '../lesson/course/version.ts';
import type { Report } from '../lesson/problem.ts';
import { isFromLesson, type ItemKind, itemVersionOf, type Lecture, type LectureItem } from './lecture.ts';

/** Reads `0.9.0`, `0.9` or `v0.9.1`. Lessons keep their meaning within a minor version. */
export function readRelease(
  written: string,
  line: number,
  column: number,
  report: Report,
): string | undefined {
  const [, major, minor] = /^v?(\d{1,4})\.(\d{1,4})(?:\.\d+)?$/i.exec(written.trim()) ?? [];
  const release = `${Number(major)}.${Number(minor)}.0`;
  if (minor !== undefined && compareReleases(release, UNRECORDED[1]) >= 0) return release;
  report(
    line,
    column,
    `"${written.slice(0, 40)}" is not a release of Parley that has lectures`,
    `write its number, such as ${CURRENT_RELEASE}`,
  );
  return undefined;
}

/** The release that most items have, for the front matter. There is none while that of an item is unknown. */
export function commonRelease({ items }: Lecture): string | undefined {
  const releases = items.filter(({ kind }) => isFromLesson(kind)).map(({ release }) => release);
  const count = (release: string | undefined): number => releases.filter((one) => one === release).length;
  return releases.includes(undefined)
    ? undefined
    : [...new Set(releases)].sort((a, b) => count(b) - count(a))[0];
}

export const lacksRelease = ({ kind, release }: Pick<LectureItem, 'kind' | 'release'>): boolean =>
  isFromLesson(kind) && release === undefined;

/** A demonstration that 0.10.0 added to an older lecture stands under the release of that lecture's steps. */
export const releaseFor = (kind: ItemKind, written: string): string =>
  kind === 'demo' && compareReleases(written, FIRST_WITH_DEMOS) < 0 ? FIRST_WITH_DEMOS : written;

/** Gives this release to the items that have none. */
export const withRelease = (lecture: Lecture, release: string): Lecture => ({
  ...lecture,
  items: lecture.items.map((item) =>
    lacksRelease(item) ? { ...item, release: releaseFor(item.kind, release) } : item,
  ),
});

interface Evidence {
  /** The only release that the item can be from. */
  readonly proves: string | undefined;
  /** Whether the two releases mean different things by it. */
  readonly isAmbiguous: boolean;
  /** Whether either release had the step, and had it under the item's title. */
  readonly isKnown: boolean;
  readonly hasTitle: boolean;
  /** Its id was retired or given another meaning before lectures recorded their release. */
  readonly isDated: boolean;
}

/** An id that only one release had proves that release, and so does its title, which the builder copies into the item. */
async function evidenceIn(item: LectureItem): Promise<Evidence> {
  const { target, title } = item;
  const steps = await Promise.all(UNRECORDED.map((release) => releasedOutline({ ...item, release })));
  const known = UNRECORDED.filter((_, i) => steps[i]);
  const titled = UNRECORDED.filter((_, i) => steps[i]?.title === title);
  const readings = UNRECORDED.map((release, i) =>
    JSON.stringify([steps[i], currentStepIds(target, release)]),
  );
  return {
    proves: [known, titled].find(({ length }) => length === 1)?.[0],
    isAmbiguous: new Set(readings).size > 1 && known.length > 0,
    isKnown: known.length > 0,
    hasTitle: titled.length > 0,
    isDated:
      !(await releasedOutline({ ...item, release: FIRST_WITH_DEMOS })) ||
      currentPlace({ ...item, release: UNRECORDED[1] }) !==
        currentPlace({ ...item, release: FIRST_WITH_DEMOS }),
  };
}

/** A file that somebody wrote plays the newest edition that has its step. Only the builder copies titles. */
async function releaseOfWritten(item: LectureItem): Promise<string> {
  if (item.kind === 'demo')
    return (await releasedOutline({ ...item, release: FIRST_WITH_DEMOS }))?.title === item.title
      ? FIRST_WITH_DEMOS
      : CURRENT_RELEASE;
  if (currentPlace({ ...item, release: CURRENT_RELEASE }) !== item.target)
    for (const release of Object.keys(releasesWithLectures).reverse())
      if (await releasedOutline({ ...item, release })) return release;
  return CURRENT_RELEASE;
}

/**
 * Infers the missing releases. A step keeps none if the lecture could be from 0.8.0 or 0.9.0, and the two differ in it.
 * If the lecture `isStored` in a browser, an earlier release put it there.
 */
export async function withInferredReleases(lecture: Lecture, isStored = false): Promise<Lecture> {
  const lacking = lecture.items.filter(lacksRelease);
  const steps = lacking.filter(
    ({ kind, target }) => kind === 'step' && !Object.hasOwn(lecture.lessons, target.split('/')[0]!),
  );
  const found = await Promise.all(steps.map(evidenceIn));
  const isUnrecorded =
    found.every(({ isKnown }) => isKnown) &&
    (isStored ||
      found.some(({ isDated }) => isDated) ||
      2 * found.filter(({ hasTitle }) => hasTitle).length >= found.length);
  const open = isUnrecorded ? steps : [];
  const evidence = isUnrecorded ? found : [];
  const proven = new Set(evidence.flatMap(({ proves }) => proves ?? []));
  if (lecture.items.some((item) => itemVersionOf(item) === 2)) proven.add(UNRECORDED[0]);
  // Steps that were added after an upgrade give evidence of both.
  const [whole] = proven.size === 1 ? proven : [];
  const inferred = new Map<LectureItem, LectureItem>();
  for (const item of lacking)
    if (!open.includes(item))
      inferred.set(item, {
        ...item,
        release: isStored && item.kind === 'demo' ? FIRST_WITH_DEMOS : await releaseOfWritten(item),
      });
  for (const [i, { proves, isAmbiguous }] of evidence.entries()) {
    const release = proves ?? whole ?? (isAmbiguous ? undefined : UNRECORDED[0]);
    if (release !== undefined) inferred.set(open[i]!, { ...open[i]!, release });
  }
  return inferred.size === 0
    ? lecture
    : { ...lecture, items: lecture.items.map((item) => inferred.get(item) ?? item) };
}
