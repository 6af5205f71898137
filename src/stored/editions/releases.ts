/** The earlier releases. Each has an edition of the course, and a folder in `compat`. */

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

/** The releases whose links into tasks and puzzles hold moves, newest first. */
export const WITH_TASK_LINKS: readonly string[] = EARLIER_RELEASES.slice(
  0,
  EARLIER_RELEASES.findIndex(({ release }) => release === '1.0.0'),
).map(({ release }) => release);
