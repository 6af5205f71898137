/** What the steps and demonstrations that lectures name were in each release, and which of today's steps has that content. */
import { currentLessonId } from '../ids/moved-lessons.ts';
import { currentStop } from '../ids/redirects.ts';
import type { ReleasedOutline } from './step-outline.ts';
import { EARLIER_RELEASES, UNRECORDED, WITH_DEMOS, WITH_LECTURES } from './releases.ts';
import { compareReleases } from '../../course/lesson/course/version.ts';

/** Where the next release has a step's content, if its id or redirect leads to something else there. Oldest first. */
const MOVED_CONTENT: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '0.8.0': {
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
  '0.9.0': { 'never-decides/theorem': 'flp-proof/cases' },
};

/** The steps or the demonstrations of a release. A step's id is `lesson/step`. Empty unless the release is an earlier one. */
export async function releasedOutlines(kind: string, release: string): Promise<readonly ReleasedOutline[]> {
  const [releases, file] = kind === 'demo' ? [WITH_DEMOS, 'demos'] : [WITH_LECTURES, 'steps'];
  if (!releases.includes(release)) return [];
  const { name } = EARLIER_RELEASES.find((one) => one.release === release)!;
  return (
    (await import(`./outlines/${name}.${file}.json`)) as { readonly default: readonly ReleasedOutline[] }
  ).default;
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
  for (const [name, moved] of Object.entries(MOVED_CONTENT))
    if (Object.hasOwn(moved, path) && compareReleases(name, release) >= 0) path = moved[path]!;
  const [lesson = '', step = ''] = path.split('/');
  const [movedTo, current] = currentStop(lesson, step);
  return [currentLessonId(movedTo), current];
}
