/** The bundled demonstrations, and what the command line knows of them. */
import { demoOutline, type LessonOutline, outlineOf } from '../../src/stored/editions/step-outline.ts';
import type { Demo } from '../../src/course/lesson/course/demo.ts';
import { lessonsOnFile } from '../course/lessons-on-file.ts';
import { readDemos } from './demo-files.ts';

export const demosOnFile = (): readonly Demo[] =>
  readDemos(
    'lessons',
    lessonsOnFile().map(({ read }) => read()),
  );

/** Every bundled lesson and demonstration that a lecture can use, by the id of its lesson. */
export const bundledOutlines = (): readonly (readonly [id: string, LessonOutline])[] => [
  ...lessonsOnFile().map(({ id, read }) => [id, outlineOf(read())] as const),
  ...demosOnFile().map((demo) => [demo.lesson.id, demoOutline(demo)] as const),
];
