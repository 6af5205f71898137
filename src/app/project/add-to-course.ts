/** Adds the project's lessons to the course as its first topic. Runs before the first render. */
import { course } from 'virtual:course';
import { lessons } from 'virtual:lessons';
import { movedLessons, projectLessons } from '../../stored/ids/moved-lessons.ts';
import type { LessonEntry } from '../../course/lesson/course/catalog.ts';
import { loadProject, type ProjectModule } from './project.ts';

interface Addition extends Pick<ProjectModule, 'topic'> {
  readonly lessons: readonly Omit<ProjectModule['lessons'][number], 'source'>[];
  readonly protocols: readonly { readonly id: string }[];
}

/** A project may be older than a built-in lesson or protocol with the same id, and then takes its place. */
export function addToCourse(added: Addition): void {
  const isReplaced = (lesson: string): boolean =>
    added.lessons.some(({ id }) => id === lesson) ||
    added.protocols.some(({ id }) => id === lessons[lesson]?.protocol);
  const topics = course.topics.flatMap((topic) => {
    const kept = topic.lessons.filter(({ id }) => !isReplaced(id));
    return kept.length === 0 && topic.lessons.length > 0 ? [] : [{ ...topic, lessons: kept }];
  });
  Object.assign(course, {
    topics: added.lessons.length > 0 ? [{ ...added.topic, isAdded: true }, ...topics] : topics,
  });
  for (const { id, protocol, load } of added.lessons) {
    const entry: LessonEntry = { protocol, load };
    Object.assign(lessons, { [id]: entry });
    movedLessons.delete(id);
    projectLessons.add(id);
  }
}

export async function addProjectToCourse(): Promise<void> {
  const project = await loadProject();
  if (project) addToCourse(project);
}
