/** The students' copy of a lecture that has no decks. */
import type { Lecture } from '../../src/course/lecture/lecture.ts';
import { studentsCopy } from '../../src/course/lecture/students/students-copy.ts';
import { readWithSource } from '../../src/stored/lessons/for-students.ts';

export const studentsText = async (lecture: Lecture): Promise<string> =>
  (await studentsCopy(lecture, { read: readWithSource, placesOf: () => Promise.resolve(undefined) })).text;
