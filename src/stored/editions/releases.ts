/** The earlier releases. Each has an edition of the course, and a folder in `compat`. */
import { compareReleases } from '../../course/lesson/course/version.ts';

export interface EarlierRelease {
  readonly release: string;
  /** Its commit, which names its folder. */
  readonly name: string;
  /** The `ENGINE_REVISION` in its links. */
  readonly engine: number;
}

/** Newest first. */
export const EARLIER_RELEASES: readonly EarlierRelease[] = [
  { release: '1.3.0', name: '7c7f2fea', engine: 6 },
  { release: '1.2.0', name: '9328c263', engine: 6 },
  { release: '1.1.0', name: '7e31b199', engine: 6 },
  { release: '1.0.0', name: '45e823ff', engine: 5 },
  { release: '0.10.0', name: 'aaafa1dd', engine: 4 },
  { release: '0.9.0', name: '08e4688c', engine: 3 },
  { release: '0.8.0', name: 'ef3d5a02', engine: 2 },
  { release: '0.7.0', name: '11bb933', engine: 1 },
  { release: '0.6.0', name: '4cb0802', engine: 1 },
];

/** The releases whose links and records have neither a revision nor ids, in order of precedence. */
export const UNVERSIONED: readonly string[] = ['0.7.0', '0.6.0'];

/** The first release with demonstrations. It recorded a release only for steps. */
export const FIRST_WITH_DEMOS = '0.10.0';

/** The releases whose lectures record none, newest first. */
export const UNRECORDED = ['0.9.0', '0.8.0'] as const;

/** Newest first. */
const since = (first: string): readonly string[] =>
  EARLIER_RELEASES.flatMap(({ release }) => (compareReleases(release, first) >= 0 ? release : []));

export const WITH_LECTURES = since(UNRECORDED[1]);
export const WITH_DEMOS = since(FIRST_WITH_DEMOS);

/** The releases whose links into tasks and puzzles hold moves. */
export const WITH_TASK_LINKS = since('1.1.0');
