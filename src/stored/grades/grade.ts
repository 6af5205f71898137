/** A student's grade in an embedded lesson: the verdict on each first attempt, and the credit earned so far. */
import * as v from 'valibot';
import { answerFields, type SavedAnswer } from '../progress/saved-answers.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { gradedQuestionsOf } from '../../course/lesson/questions.ts';
import { between, short } from '../../playback/player/validation.ts';

export const gradeSchema = v.object({
  /** Includes answers to questions that this version of the lesson does not have. Fields that a later version adds are kept. */
  answers: v.record(short(300), v.looseObject(answerFields) as v.GenericSchema<unknown, SavedAnswer>),
  /** The score when the grade was saved. No change to the lesson takes it away. */
  earned: between(0, 1),
});
export type Grade = Readonly<v.InferOutput<typeof gradeSchema>>;

/** The share of the questions that were right at the first attempt, but never less than what was already earned. */
export function scoreOf(lesson: Lesson, { answers, earned }: Grade): number {
  const questions = gradedQuestionsOf(lesson);
  return Math.max(
    earned,
    questions.filter(({ name }) => answers[name]?.right).length / (questions.length || 1),
  );
}

/** Adds what a student did while the saved grade was loading. A saved verdict stands, because it was the first attempt. */
export function mergedGrades(saved: Grade, recent: Grade): Grade {
  const judged = Object.entries(saved.answers).filter(([, { right }]) => right !== undefined);
  return {
    earned: saved.earned,
    answers: { ...saved.answers, ...recent.answers, ...Object.fromEntries(judged) },
  };
}
