/** Loads the demonstrations. */
import { emptyLecture, type Lecture, type LectureItem, newItem } from '../../../../course/lecture/lecture.ts';
import { assertDemoId, type Demo } from '../../../../course/lesson/course/demo.ts';
import { editionIn } from '../../../../course/lesson/ids/id.ts';
import type { Lesson } from '../../../../course/lesson/lesson.ts';

export const loadDemos = (): Promise<readonly Demo[]> =>
  import('virtual:demos').then(
    ({ demos }) => demos,
    () =>
      Promise.reject(new Error('the demonstrations could not be downloaded; check the network and reload')),
  );

/** Today's demonstration, or the one whose lesson is this earlier `edition`. Rejects with a message for the author. */
export async function findDemo(id: string, edition?: Lesson): Promise<Demo> {
  if (edition) {
    const { releasedCourse } = await import('../../../../stored/editions/editions.ts');
    const released = await releasedCourse(editionIn(edition.id)!);
    // Corrections do not reach the summary.
    return { ...released.demos.find((demo) => demo.id === id)!, summary: '', lesson: edition };
  }
  const demos = await loadDemos();
  assertDemoId(
    id,
    demos.map((demo) => demo.id),
  );
  return demos.find((demo) => demo.id === id)!;
}

/** The demonstration and its step that had this id as a part of a lecture, if there is one. */
export async function demoWithPartId(
  id: string,
): Promise<readonly [lesson: string, step: string] | undefined> {
  const [name, step] = id.split('.');
  const lesson = (await loadDemos().catch(() => [])).find((demo) => demo.id === name)?.lesson;
  return lesson && [lesson.id, step ?? lesson.steps[0]!.id];
}

/** The title is copied, so that the file is readable. */
export const demoItem = ({ id, lesson }: Demo): LectureItem => ({
  ...newItem('demo', id),
  ...(editionIn(lesson.id) && { release: editionIn(lesson.id) }),
  id,
  title: lesson.title,
});

/** The lecture that presents a demonstration alone. */
export const demoLecture = (demo: Demo): Lecture => ({
  ...emptyLecture(`demo-${demo.id}`),
  title: demo.lesson.title,
  description: demo.summary,
  items: [demoItem(demo)],
});
