/** What the steps and demonstrations that lectures name were in each release, and which of today's steps has that content. */
import { currentLessonId } from '../ids/moved-lessons.ts';
import { currentStop } from '../ids/redirects.ts';
import type { ReleasedOutline } from './step-outline.ts';

/** The first release with demonstrations. It recorded a release only for steps. */
export const FIRST_WITH_DEMOS = '0.10.0';

/** The releases whose lectures record none, newest first. */
export const UNRECORDED = ['0.9.0', '0.8.0'] as const;

interface ReleaseWithLectures {
  /** The name of its snapshot. */
  readonly name: string;
  /** Its steps, with `lesson/step` as their ids. */
  readonly load: () => Promise<{ readonly default: readonly ReleasedOutline[] }>;
  readonly loadDemos?: ReleaseWithLectures['load'];
  /** Where the next release has a step's content, if its id or redirect leads to something else there. */
  readonly moved?: Readonly<Record<string, string>>;
}

/** Oldest first. */
export const releasesWithLectures: Readonly<Record<string, ReleaseWithLectures>> = {
  '0.8.0': {
    name: 'ef3d5a02',
    load: () => import('./outlines/ef3d5a02.steps.json'),
    moved: {
      'generals-loyal-commander/repeat': 'generals-camp/traitor',
      'generals-om-zero/told': 'generals-camp/algorithm',
      'generals-om-zero/two-faced': 'generals-camp/traitor',
      'generals-om-zero/compare': 'generals-camp/commander',
      'generals-om-zero/count': 'generals-camp/commander',
      'generals-om-zero/why': 'generals-camp/why',
      'generals-treacherous-commander/three': 'generals-camp/commander',
      'generals-treacherous-commander/relay': 'generals-camp/commander',
      'generals-treacherous-commander/tie': 'generals-camp/commander',
      'paxos-four-phases/promise': 'paxos-dies-in-accept/promise',
      'paxos-four-phases/forbids': 'paxos-dies-in-accept/promise',
      'pbft-four-lines/lies': 'pbft-answers/lies',
      'pbft-one-lies/wait': 'pbft-one-lies/two',
      'pbft-one-lies/three': 'pbft-one-lies/two',
      'pbft-two-faces/letters': 'pbft-overlap/stories',
      'quorums-reading/linearizability': 'linearizability/definition',
    },
  },
  '0.9.0': {
    name: '08e4688c',
    load: () => import('./outlines/08e4688c.steps.json'),
    moved: { 'never-decides/theorem': 'flp-proof/cases' },
  },
  '0.10.0': {
    name: 'aaafa1dd',
    load: () => import('./outlines/aaafa1dd.steps.json'),
    loadDemos: () => import('./outlines/aaafa1dd.demos.json'),
  },
  '1.0.0': {
    name: '45e823ff',
    load: () => import('./outlines/45e823ff.steps.json'),
    loadDemos: () => import('./outlines/45e823ff.demos.json'),
  },
  '1.1.0': {
    name: '7e31b199',
    load: () => import('./outlines/7e31b199.steps.json'),
    loadDemos: () => import('./outlines/7e31b199.demos.json'),
  },
  '1.2.0': {
    name: '9328c263',
    load: () => import('./outlines/9328c263.steps.json'),
    loadDemos: () => import('./outlines/9328c263.demos.json'),
  },
  '1.3.0': {
    name: '7c7f2fea',
    load: () => import('./outlines/7c7f2fea.steps.json'),
    loadDemos: () => import('./outlines/7c7f2fea.demos.json'),
  },
};

const BY_NUMBER = new Intl.Collator('en', { numeric: true });

/** Negative if `a` is the earlier release. */
export const compareReleases = (a: string, b: string): number => BY_NUMBER.compare(a, b);

/** The steps or the demonstrations of a release. Empty unless the release is an earlier one. */
export async function releasedOutlines(kind: string, release: string): Promise<readonly ReleasedOutline[]> {
  const load = releasesWithLectures[release]?.[kind === 'demo' ? 'loadDemos' : 'load'];
  return (await load?.())?.default ?? [];
}

/** A step or demonstration, as a lecture names it. */
interface ChosenItem {
  readonly kind: string;
  readonly target: string;
  readonly release?: string | undefined;
}

/** What an item was in its release, if that is an earlier one. */
export const releasedOutline = async ({
  kind,
  target,
  release = UNRECORDED[0],
}: ChosenItem): Promise<ReleasedOutline | undefined> =>
  (await releasedOutlines(kind, release)).find(({ id }) => id === target);

/** The target that has an item's subject in today's course. */
export const currentPlace = ({ kind, target, release }: ChosenItem): string =>
  kind === 'demo' ? target : currentStepIds(target, release).join('/');

/** Today's ids for the content that a release had at `lesson/step`. */
export function currentStepIds(
  target: string,
  release: string = UNRECORDED[0],
): readonly [lesson: string, step: string] {
  let path = target;
  for (const [name, { moved = {} }] of Object.entries(releasesWithLectures))
    if (Object.hasOwn(moved, path) && compareReleases(name, release) >= 0) path = moved[path]!;
  const [lesson = '', step = ''] = path.split('/');
  const [movedTo, current] = currentStop(lesson, step);
  return [currentLessonId(movedTo), current];
}
