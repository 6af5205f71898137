/** The assignments whose items Parley chooses, a whole lesson and a ready-made lecture, as each release had them. */
import { editions } from 'virtual:editions';
import { lessons } from 'virtual:lessons';
import { currentLessonId } from '../ids/moved-lessons.ts';
import { releasedOutlines } from '../editions/released-steps.ts';
import { type Lecture, type LectureItem, newItem } from '../../course/lecture/lecture.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import { studentsItem } from '../../course/lecture/students/students-item.ts';
import { withRelease } from '../../course/lecture/releases.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import { editionNamedIn, hasEdition, releasedCourse } from '../editions/editions.ts';
import { mainSteps } from '../../course/lesson/lesson.ts';
import { currentLesson } from '../editions/lesson-called.ts';
import { WITH_LECTURES } from '../editions/releases.ts';
import { chooseEdition } from '../editions/choose-edition.ts';
import { editionId, plainId } from '../../course/lesson/ids/id.ts';

/** An assignment as a release exported it. */
export interface EarlierExport {
  readonly release: string;
  readonly lecture: Lecture;
  /** That release showed other content in the place of what was assigned. */
  readonly isSubstitute?: boolean;
}

/** The id of the assignment of a whole lesson. */
export const lessonAssignmentId = (identity: string): string => `lesson-${digest(identity, 8)}`;

export const lessonItems = (
  lesson: string,
  steps: readonly string[],
  release: string,
): readonly LectureItem[] => steps.map((id) => ({ ...newItem('step', `${lesson}/${id}`), id, release }));

const lessonsByAssignment = new Map(
  [...Object.keys(lessons), ...editions.keys()].map((lesson) => [lessonAssignmentId(lesson), lesson]),
);

/** The lesson of which this is the assignment, if any. */
export const assignedLesson = (id: string): string | undefined => lessonsByAssignment.get(id);

/** The id of the edition that `id` names, or else of the newest that has the lesson. Assignments began with the lectures. */
export async function assignedEdition(id: string): Promise<string> {
  const named = editionNamedIn(id)?.release;
  const releases = [
    ...(Object.hasOwn(lessons, plainId(id)) ? [CURRENT_RELEASE] : []),
    ...WITH_LECTURES.filter((release) => hasEdition(id, release)),
  ];
  const release = (await chooseEdition(releases, (one) => [one === named])) ?? CURRENT_RELEASE;
  return release === CURRENT_RELEASE ? plainId(id) : editionId(id, release);
}

const assignedSteps = async (lesson: string, release: string): Promise<readonly string[]> =>
  (await releasedOutlines('step', release))
    .filter(({ id, isOptional }) => id.startsWith(`${lesson}/`) && !isOptional)
    .map(({ id }) => id.slice(lesson.length + 1));

/** An LMS keeps a student's work when the package is replaced by that of a lesson with which this one was merged. */
function lessonExports(lecture: Lecture, assigned: string): Promise<readonly EarlierExport[]> {
  const found = [...editions.keys()]
    .filter((lesson) => currentLessonId(lesson) === currentLessonId(assigned))
    .flatMap((lesson) =>
      WITH_LECTURES.filter((release) => hasEdition(lesson, release)).map(async (release) => ({
        release,
        lecture: { ...lecture, items: lessonItems(lesson, await assignedSteps(lesson, release), release) },
        isSubstitute: lesson !== assigned,
      })),
    );
  return Promise.all(found);
}

const targetsOf = ({ items }: Lecture): string =>
  JSON.stringify(items.map(({ target, release }) => [target, release]));

/** Newest first. Empty if the lecturer chose the items, or has changed them. `readyMade` is today's lecture with this id, if Parley has one. */
export async function bundledExports(
  lecture: Lecture,
  readyMade: Lecture | undefined,
): Promise<readonly EarlierExport[]> {
  const { id, title } = lecture;
  const lesson = assignedLesson(id);
  if (lesson !== undefined) {
    const today = await currentLesson(lesson);
    const items =
      today &&
      lessonItems(
        today.id,
        mainSteps(today).map((step) => step.id),
        CURRENT_RELEASE,
      );
    const all = [
      ...(items ? [{ release: CURRENT_RELEASE, lecture: { ...lecture, items }, isSubstitute: true }] : []),
      ...(await lessonExports(lecture, lesson)),
    ];
    return all.some((one) => targetsOf(one.lecture) === targetsOf(lecture)) ? all : [];
  }
  if (!readyMade || targetsOf(readyMade) !== targetsOf(lecture)) return [];
  const found = WITH_LECTURES.map(async (release) => {
    const then = parseLecture((await releasedCourse(release)).lectures[id] ?? '').lecture;
    if (!then) return [];
    const items = withRelease(then, release).items.map((item) => studentsItem(item, then));
    return [{ release, lecture: { ...then, title, items } }];
  });
  return (await Promise.all(found)).flat();
}
