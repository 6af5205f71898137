/** Finds a lecture in this browser, the course, the user's project or the exported page. */
import { toDataUrl } from '../../../../course/encoding/base64.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { imageDefinition, unattachedImages } from '../../../../course/lesson/files/image-data.ts';
import { DEMO_PREFIX, isOwn, plainId } from '../../../../course/lesson/ids/id.ts';
import { enclosedLesson } from '../../../../playback/links/embedded-source.ts';
import { loadProject } from '../../../../app/project/project.ts';
import { IN_THIS_FILE } from '../address.ts';
import { demoLecture, findDemo } from '../content/demo-library.ts';
import { savedLecture } from './saved-lectures.ts';
import { earlierEdition } from '../../../../stored/editions/lesson-called.ts';
import { restoreLecture } from '../../../../stored/lectures/restore-lecture.ts';

export interface KeyedLecture {
  readonly key: string;
  readonly lecture: Lecture;
}

const bundled = import.meta.glob<string>('/lectures/*.md', { query: '?raw', import: 'default' });

export const isReadyMade = (id: string): boolean => `/lectures/${id}.md` in bundled;

const figures = import.meta.glob<string>('/lectures/figures/*.svg', { query: '?raw', import: 'default' });

/** Embeds the figures of a ready-made lecture, so that its copies and exports have them too. */
async function withFigures(markdown: string): Promise<string> {
  const definitions = unattachedImages(markdown).map(async (path) => {
    const svg = await figures[`/lectures/${path}`]?.();
    if (svg === undefined) return '';
    return imageDefinition(path, toDataUrl('image/svg+xml', new TextEncoder().encode(svg)));
  });
  return markdown + (await Promise.all(definitions)).join('');
}

async function sources(): Promise<ReadonlyMap<string, () => Promise<string>>> {
  const project = await loadProject().catch(() => undefined);
  return new Map([
    [IN_THIS_FILE, () => Promise.resolve(enclosedLesson() ?? '')],
    ...Object.entries(bundled).map(
      ([path, load]) => [path.replace(/^.*\/|\.md$/g, ''), async () => withFigures(await load())] as const,
    ),
    ...(project?.lectures ?? []).map(
      ({ id, source }) => [id, async () => (await source()).markdown] as const,
    ),
  ]);
}

/** The lectures that can be presented and copied, but not changed. */
export async function readyMadeLectures(): Promise<readonly KeyedLecture[]> {
  const found = [...(await sources())].map(async ([key, load]) => {
    const { lecture } = parseLecture(await load());
    return lecture ? [{ key, lecture }] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Rejects with a message for the user if there is none. */
export async function findLecture(key: string): Promise<Lecture> {
  if (key.startsWith(DEMO_PREFIX))
    return demoLecture(await findDemo(plainId(key).slice(DEMO_PREFIX.length), await earlierEdition(key)));
  const lecture = isOwn(key)
    ? await savedLecture(key)
    : parseLecture((await (await sources()).get(key)?.()) ?? '').lecture;
  if (lecture) return restoreLecture(lecture, isOwn(key));
  throw new Error(
    isOwn(key)
      ? 'This address works only in the browser where the lecture was saved. Ask its author for the link or file from Export.'
      : `There is no lecture called “${key.slice(0, 40)}”.`,
  );
}
