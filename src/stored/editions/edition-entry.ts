/** What is known of an edition without downloading it. */
import type { Lesson } from '../../course/lesson/lesson.ts';
import { gradedQuestionsOf } from '../../course/lesson/questions.ts';

export interface EditionEntry {
  readonly release: string;
  readonly title: string;
  readonly script: string;
  readonly steps: readonly {
    readonly id: string;
    readonly stops: readonly string[];
    /** It asks a question that has a correct answer. */
    readonly isGraded: boolean;
  }[];
}

export function editionEntry(lesson: Lesson, release: string): EditionEntry {
  const { title, script = '' } = lesson;
  const graded = gradedQuestionsOf(lesson).map(({ step }) => step);
  const steps = lesson.steps.map(({ id, stops = [] }, i) => ({ id, stops, isGraded: graded.includes(i) }));
  return { release, title, script, steps };
}
