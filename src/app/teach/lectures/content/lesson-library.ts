/** Loads the lessons of a lecture: those of the course, and those that it contains. */
import { lessons } from 'virtual:lessons';
import {
  releasedOutline,
  releasesWithLectures,
  UNRECORDED,
} from '../../../../stored/editions/released-steps.ts';
import { demoOutline, type LessonOutline, outlineOf } from '../../../../stored/editions/step-outline.ts';
import { type StepChange, updatesIn } from '../../../../stored/lectures/changes.ts';
import type { Lecture, LectureItem } from '../../../../course/lecture/lecture.ts';
import { withInferredReleases } from '../../../../course/lecture/releases.ts';
import { findStep, type LessonLibrary } from '../../../../course/lecture/targets.ts';
import { DEMO_PREFIX, editionId, editionIn, isOwn, plainId } from '../../../../course/lesson/ids/id.ts';
import type { Lesson } from '../../../../course/lesson/lesson.ts';
import { createLessonChecker } from '../../../create/editor/lesson-checker.ts';
import { entryOf, lessonCalled } from '../../../parts/course/load-lesson.ts';
import { findDemo } from './demo-library.ts';

/** How many texts stay checked. Every visit to the editor leaves another. */
const MAX_CHECKED = 100;
const checked = new Map<string, Promise<Lesson>>();

/** Checks run one at a time, because each has a worker. */
let lastCheck: Promise<unknown> = Promise.resolve();

async function check(markdown: string): Promise<Lesson> {
  const checker = createLessonChecker();
  const {
    lesson,
    problems: [problem],
    isUnchecked,
  } = (await checker.check(markdown))!;
  checker.close();
  if (lesson && !problem) return lesson;
  if (isUnchecked) throw new Error('its lesson could not be checked, so reload the page to try again');
  throw new Error(`its lesson has an error in line ${problem?.line}: ${problem?.message}`);
}

function cached(key: string, load: () => Promise<Lesson>): Promise<Lesson> {
  const lesson = checked.get(key) ?? load();
  // The next attempt may find a checker that works.
  lesson.catch(() => checked.get(key) === lesson && checked.delete(key));
  checked.delete(key);
  checked.set(key, lesson);
  if (checked.size > MAX_CHECKED) checked.delete(checked.keys().next().value!);
  return lesson;
}

/** Parses a user's lesson and checks its claims. Rejects with the first error. */
export const checkedText = (markdown: string): Promise<Lesson> =>
  cached(`\n${markdown}`, () => {
    const lesson = lastCheck.then(() => check(markdown));
    lastCheck = lesson.catch(() => undefined);
    return lesson;
  });

/** The same, under the id that a lecture has for it. An own lesson's answers are saved under the id in its text. */
export const checkedLesson = (id: string, markdown: string): Promise<Lesson> =>
  cached(`${id}\n${markdown}`, async () => {
    const lesson = await checkedText(markdown);
    return { ...lesson, id, identity: isOwn(id) ? `own-${lesson.id}` : plainId(id) };
  });

const notDownloaded = (): Promise<never> =>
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
      : release in releasesWithLectures;
  return isEarlier ? editionId(id, release) : id;
}

/** The earlier edition that a step or demonstration plays. Undefined if it plays today's, or a lesson that the lecture contains. */
export async function editionOfItem(
  item: Pick<LectureItem, 'kind' | 'target' | 'release'>,
  contained: Lecture['lessons'],
): Promise<Lesson | undefined> {
  const id = await originOf(item, contained);
  const lesson = editionIn(id) === undefined ? undefined : await lessonCalled(id).catch(notDownloaded);
  return lesson && editionIn(lesson.id) ? lesson : undefined;
}

export const libraryOf = (contained: Lecture['lessons']): LessonLibrary<Lesson> => ({
  ids: [...Object.keys(lessons), ...Object.keys(contained)],
  load: (id) =>
    entryOf(id)
      ?.load()
      .then(({ lesson }) => lesson, notDownloaded) ?? checkedLesson(id, contained[id]!),
});

/** The step of the course from which an item's id was derived, if there is one. */
export async function stepWithItemId(
  id: string,
): Promise<readonly [lesson: string, step: string] | undefined> {
  for (const name of Object.keys(lessons).filter((one) => id.startsWith(`${one}-`))) {
    const target = `${name}/${id.slice(name.length + 1)}`;
    const found = await findStep({ target }, libraryOf({})).catch(() => undefined);
    if (found) return [found.lesson.id, found.lesson.steps[found.index]!.id];
  }
  return undefined;
}

/** How this build's lessons and demonstrations differ from those that a lecture plays. Empty if not a word differs. */
export async function changesInLecture(lecture: Lecture): Promise<readonly StepChange[]> {
  const { ids, load } = libraryOf(lecture.lessons);
  const outline = (id: string): Promise<LessonOutline> =>
    id.startsWith(DEMO_PREFIX)
      ? findDemo(id.slice(DEMO_PREFIX.length)).then(demoOutline)
      : load(id).then(outlineOf);
  const inferred = await withInferredReleases(lecture, true);
  const updates = await updatesIn(inferred, { ids, load: outline });
  for (const { isMinor, index } of updates)
    if (!isMinor || (await editionOfItem(inferred.items[index]!, lecture.lessons))) return updates;
  return [];
}
