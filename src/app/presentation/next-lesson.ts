/** Which lesson comes next in the course. */
import type { LessonCard } from '../../course/lesson/course/catalog.ts';
import { plainId } from '../../course/lesson/ids/id.ts';
import { chosenPath } from '../course/learning-path.ts';

/** The next lesson to present; undefined after the last one or a user's lesson. */
export async function lessonAfter(id: string): Promise<LessonCard | undefined> {
  const [{ course }, { endsCourse, nextLesson }] = await Promise.all([
    import('virtual:course'),
    import('../../course/lesson/course/order.ts'),
  ]);
  return endsCourse(course, plainId(id))
    ? undefined
    : nextLesson(course, [], plainId(id), chosenPath(course));
}
