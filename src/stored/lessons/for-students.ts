/** Reads a user's lesson file together with its text, from which the students' copy is written. */
import { type ReadLesson, writeStudentsLesson } from '../../course/lecture/students/students-lesson.ts';
import { restoreLessonFile } from './restore-lesson.ts';

/** Rejects with its first error. */
export async function readWithSource(markdown: string): Promise<ReadLesson> {
  const parsed = await restoreLessonFile(markdown, { keepsSource: true });
  if (parsed.ok) return { lesson: parsed.lesson, source: parsed.source! };
  const { line, message } = parsed.problems[0]!;
  throw new Error(`its lesson has an error in line ${line}: ${message}`);
}

/** The text of a whole lesson for a link, a page or a site. Rejects with its first error. */
export const studentsLesson = async (markdown: string): Promise<string> =>
  writeStudentsLesson(await readWithSource(markdown));
