/** The students' copy of a lecture that has no decks. */
import type { Lecture } from '../../src/course/lecture/lecture.ts';
import { studentsCopy } from '../../src/course/lecture/students/students-copy.ts';

export const studentsText = async (lecture: Lecture): Promise<string> =>
  (await studentsCopy(lecture, { placesOf: () => Promise.resolve(undefined) })).text;
