/** Adds the project's lessons to the course as its first topic. Runs before the first render. */
import { course } from 'virtual:course';
import { lessons } from 'virtual:lessons';
import type { LessonEntry } from '../../../course/lesson/course/catalog.ts';
import { loadProject } from './project.ts';

export async function addProjectToCourse(): Promise<void> {
  const project = await loadProject();
  if (!project?.lessons.length) return;
  Object.assign(course, { topics: [{ ...project.topic, isAdded: true }, ...course.topics] });
  for (const { id, protocol, load } of project.lessons) {
    const entry: LessonEntry = { protocol, load: async () => ({ ...(await load()), isAsReleased: false }) };
    Object.assign(lessons, { [id]: entry });
  }
}
