/** The edition that an item of a lecture plays. */
import type { Lecture, LectureItem } from '../../course/lecture/lecture.ts';
import { DEMO_PREFIX, editionId, isOwn } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { earlierEdition } from '../editions/lesson-called.ts';
import { releasedOutline } from '../editions/released-steps.ts';
import { UNRECORDED, WITH_LECTURES } from '../editions/releases.ts';

export const notDownloaded = (): Promise<never> =>
  Promise.reject(new Error('its lesson could not be downloaded; check the network and reload'));

/** The id of the lesson or demonstration that an item is taken from. It names the edition, if that is an earlier one. */
export async function originOf(
  item: Pick<LectureItem, 'kind' | 'target' | 'release' | 'edited'>,
  contained: Lecture['lessons'],
): Promise<string> {
  const id = item.kind === 'demo' ? DEMO_PREFIX + item.target : item.target.split('/')[0]!;
  const { release = UNRECORDED[0] } = item;
  if (isOwn(id) || Object.hasOwn(contained, id)) return id;
  // An edited passage may begin at a step that no release had.
  const isEarlier =
    item.edited === undefined
      ? await releasedOutline(item).catch(notDownloaded)
      : WITH_LECTURES.includes(release);
  return isEarlier ? editionId(id, release) : id;
}

/** The earlier edition that a step or demonstration plays. Undefined if it plays today's, or a lesson that the lecture contains. */
export async function editionOfItem(
  item: Pick<LectureItem, 'kind' | 'target' | 'release'>,
  contained: Lecture['lessons'],
): Promise<Lesson | undefined> {
  return earlierEdition(await originOf(item, contained)).catch(notDownloaded);
}
