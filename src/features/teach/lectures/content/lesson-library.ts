/** Loads the lessons of a lecture: those of the course, and those that it contains. */
import { lessons } from 'virtual:lessons';
import { currentPlace } from '../../../../stored/editions/released-steps.ts';
import { demoOutline, type LessonOutline, outlineOf } from '../../../../stored/editions/step-outline.ts';
import { type StepChange, updatesIn } from '../../../../stored/lectures/changes.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { findStep, type LessonLibrary } from '../../../../course/lecture/targets.ts';
import { DEMO_PREFIX, isOwn, plainId } from '../../../../course/lesson/ids/id.ts';
import type { Lesson } from '../../../../course/lesson/lesson.ts';
import { createLessonChecker } from '../../../editor/lesson-checker.ts';
import { findDemo } from './demo-library.ts';
import { entryOf } from '../../../../stored/editions/lesson-called.ts';
import { restoreLecture } from '../../../../stored/lectures/restore-lecture.ts';
import { editionOfItem, notDownloaded } from '../../../../stored/lectures/item-edition.ts';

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
    const found = await findStep(currentPlace({ kind: 'step', target }), libraryOf({})).catch(
      () => undefined,
    );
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
  const inferred = await restoreLecture(lecture, true);
  const updates = await updatesIn(inferred, { ids, load: outline });
  for (const { isMinor, index } of updates)
    if (!isMinor || (await editionOfItem(inferred.items[index]!, lecture.lessons))) return updates;
  return [];
}
