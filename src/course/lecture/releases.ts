/** The release in which each step and demonstration of a lecture was chosen, as a file writes it. */
import { compareReleases, CURRENT_RELEASE } from '../lesson/course/version.ts';
import type { Report } from '../lesson/problem.ts';
import { isFromLesson, type Lecture, type LectureItem } from './lecture.ts';

/** The lowest value that the format allows for `release`. A lower one is a mistake, which is reported at its line. */
const FIRST_WITH_LECTURES = '0.8.0';

/** Reads `1.2.0`, `1.2` or `v1.2.1`. Lessons keep their meaning within a minor version. */
export function readRelease(
  written: string,
  line: number,
  column: number,
  report: Report,
): string | undefined {
  const [, major, minor] = /^v?(\d{1,4})\.(\d{1,4})(?:\.\d+)?$/i.exec(written.trim()) ?? [];
  const release = `${Number(major)}.${Number(minor)}.0`;
  if (minor !== undefined && compareReleases(release, FIRST_WITH_LECTURES) >= 0) return release;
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

/** Gives this release to the items that have none. */
export const withRelease = (lecture: Lecture, release: string): Lecture => ({
  ...lecture,
  items: lecture.items.map((item) => (lacksRelease(item) ? { ...item, release } : item)),
});
