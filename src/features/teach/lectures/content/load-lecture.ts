/** Loads everything that a lecture needs, so that moving between its items never waits for the network. */
import { freeId, type Lecture, newItem } from '../../../../course/lecture/lecture.ts';
import { digest } from '../../../../course/lesson/ids/digest.ts';
import { DEMO_PREFIX } from '../../../../course/lesson/ids/id.ts';
import { ownLesson } from '../../../../app/own-lessons/own-lessons.ts';
import { findLecture, type KeyedLecture } from '../storage/find-lecture.ts';
import { demoItem, findDemo } from './demo-library.ts';
import { libraryOf } from './lesson-library.ts';
import { createItemLoader, type LoadedItem, loadItem } from './load-items.ts';
import { loadTargets } from './load-target.ts';

export interface LoadedLecture extends KeyedLecture {
  readonly items: readonly LoadedItem[];
  /** The slide after the last item. */
  readonly closing: LoadedItem;
  readonly revision: string;
}

export async function prepareLecture(key: string, lecture: Lecture): Promise<LoadedLecture> {
  const id = freeId('end', new Set(lecture.items.map((item) => item.id)));
  const words = key.startsWith(DEMO_PREFIX)
    ? ({ layout: 'title', text: lecture.description } as const)
    : { text: 'End of the lecture.' };
  const [items, closing] = await Promise.all([
    createItemLoader()(lecture),
    loadItem({ ...newItem('slide'), id, title: lecture.title, seconds: 0, ...words }, lecture),
  ]);
  const revision = digest(
    JSON.stringify([
      lecture.title,
      lecture.items,
      lecture.lessons,
      items.map(({ target }) => target.lesson.script),
    ]),
    8,
  );
  return { key, lecture, items, closing, revision };
}

export const loadLecture = async (key: string): Promise<LoadedLecture> =>
  prepareLecture(key, await findLecture(key));

async function demoDetour(id: string, lecture: Lecture): Promise<readonly LoadedItem[]> {
  const demo = await findDemo(id.slice(DEMO_PREFIX.length));
  const item = { ...demoItem(demo), seconds: 0 };
  return Promise.all(
    (await loadTargets(item, lecture)).map((target) =>
      loadItem({ ...item, id: `${id}/${target.step.id}` }, lecture, Promise.resolve(target)),
    ),
  );
}

/** Every step of a lesson or demonstration as an item that takes no planned time. */
export async function loadDetour(id: string, lecture: Lecture): Promise<readonly LoadedItem[]> {
  if (id.startsWith(DEMO_PREFIX)) return demoDetour(id, lecture);
  const own = await ownLesson(id);
  const lessons = { ...lecture.lessons, ...(own && { [id]: own.markdown }) };
  const library = libraryOf(lessons);
  if (!library.ids.includes(id)) throw new Error(`there is no lesson "${id.slice(0, 40)}"`);
  const items = (await library.load(id)).steps.map((step) => ({
    ...newItem('step', `${id}/${step.id}`),
    id: `${id}/${step.id}`,
    seconds: 0,
  }));
  return createItemLoader()({ ...lecture, lessons, items });
}
