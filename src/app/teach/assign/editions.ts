/** What an assignment asked when it was exported from each earlier release. */
import { lessons } from 'virtual:lessons';
import { currentLessonId } from '../../../course/compat/moved-lessons.ts';
import { currentStepIds, releasedDemo, releasesWithLectures } from '../../../course/compat/released-steps.ts';
import readyMade from '../../../course/compat/releases/ready-made-questions.json' with { type: 'json' };
import type { StepOutline } from '../../../course/compat/step-outline.ts';
import { CURRENT_RELEASE } from '../../../course/compat/version.ts';
import { isFromLesson, type Lecture, type LectureItem } from '../../../course/lecture/lecture.ts';
import { digest } from '../../../course/lesson/ids/digest.ts';
import type { LoadedLecture } from '../lectures/content/load-lecture.ts';
import { resultsOf } from '../lectures/play/results.ts';
import type { Edition, Origins } from './scoring.ts';

/** By lecture and release. */
const readyMadeQuestions = new Map<string, Readonly<Record<string, readonly string[]>>>(
  Object.entries(readyMade),
);

/** The id of the assignment of a whole lesson. */
export const lessonAssignmentId = (identity: string): string => `lesson-${digest(identity, 8)}`;

const assignedLessons = new Map(Object.keys(lessons).map((lesson) => [lessonAssignmentId(lesson), lesson]));

/** Whether Parley chooses the items of this assignment, so that an update may add and remove some. */
export const isBundled = (id: string): boolean => readyMadeQuestions.has(id) || assignedLessons.has(id);

const lessonOf = ({ id }: StepOutline): string => id.split('/', 1)[0]!;

/** Empty if the lecturer chose the items. That includes a ready-made lecture which an earlier release saved as a file. */
function originsOfWhole({ id, items }: Lecture, release: string, steps: readonly StepOutline[]): Origins {
  const questions = readyMadeQuestions.get(id)?.[release];
  if (questions)
    return items.every((item) => (item.release ?? CURRENT_RELEASE) === CURRENT_RELEASE) ? [questions] : [];
  const assigned = assignedLessons.get(id);
  if (assigned === undefined) return [];
  return [...new Set(steps.map(lessonOf))]
    .filter((lesson) => currentLessonId(lesson) === assigned)
    .map((lesson) => steps.flatMap((step) => (lessonOf(step) === lesson ? step.asks : [])));
}

/** For each release, where each of its steps is today. */
const placesByRelease: Record<string, readonly string[]> = {};

async function editionOf({ lecture, items }: LoadedLecture, release: string): Promise<Edition> {
  const { default: steps } = await releasesWithLectures[release]!.load();
  const whole = originsOfWhole(lecture, release, steps);
  const places = (placesByRelease[release] ??= steps.map(({ id }) => currentStepIds(id, release).join('/')));

  async function originsOf({ kind, target, release: chosenIn }: LectureItem): Promise<Origins> {
    if (!isFromLesson(kind)) return [];
    if (whole.length > 0) return whole;
    if (kind === 'demo') {
      const demo = await releasedDemo(target, release);
      return demo ? [demo.asks] : [];
    }
    const place = currentStepIds(target, chosenIn).join('/');
    return steps
      .filter(({ id }, i) => (chosenIn === release ? id === target : places[i] === place))
      .map(({ asks }) => asks);
  }

  const parts = items.map(async (loaded) => {
    const origins = await originsOf(loaded.item);
    // What the release did not supply is the lecturer's choice, and is asked of everybody.
    return origins.length > 0 ? origins : [resultsOf([loaded]).map(({ name }) => name)];
  });
  return { release, parts: [...new Set(await Promise.all(parts))] };
}

/** Newest first. */
export const editionsOf = (loaded: LoadedLecture): Promise<readonly Edition[]> =>
  Promise.all(
    Object.keys(releasesWithLectures)
      .reverse()
      .map((release) => editionOf(loaded, release)),
  );
