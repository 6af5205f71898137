/** The state of an embedded lesson, which hosts and learning management systems keep for years. */
import * as v from 'valibot';
import { ENGINE_REVISION } from '../../playback/links/engine-revision.ts';
import { pickedIn } from '../progress/saved-answers.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import { readAs, short } from '../../playback/player/validation.ts';
import { pickKey } from '../../playback/player/lesson-player.ts';
import { lessonStateSchema } from '../../playback/player/lesson-state.ts';
import { type Grade, gradeSchema } from './grade.ts';

/** A hash of everything that a record refers to: the engine, the script, the questions and their options. */
export function versionOf(lesson: Lesson, engine = ENGINE_REVISION): string {
  const questions = questionsOf(lesson).map(({ name, prediction }) => [
    name,
    prediction.options.map(({ id, right }) => [id, right]),
  ]);
  return digest(JSON.stringify([engine, lesson.script, questions]), 6);
}

/** `stage` and `firsts` count by position. They are still written so that a cached earlier build can read the record. */
const schema = v.object({
  v: v.literal(1),
  place: short(2000),
  stage: lessonStateSchema,
  /** The verdict on each first attempt, by `step.block`. */
  firsts: v.record(v.pipe(v.string(), v.regex(/^\d+\.\d+$/)), v.boolean()),
  /** The address of the position, with ids and revision. This and the following fields are absent up to 11bb933. */
  at: v.optional(short(64_000)),
  /** The `versionOf` the lesson. A record of any other version needs `restoreGrade`. */
  version: v.optional(short(64)),
  /** The edition that was played. Up to 1.0.0, only the revision in `at` tells. */
  release: v.optional(short(20)),
  grade: v.optional(gradeSchema),
});
export type LessonRecord = Readonly<v.InferOutput<typeof schema>>;

/** Validates the form of a record of any lesson and any release. */
export const readRecord = (data: unknown): LessonRecord | undefined => readAs(schema, data);

/** The record with this grade, and its positional fields recomputed for this version of the lesson. */
export function withGrade(lesson: Lesson, record: LessonRecord, grade: Grade): LessonRecord {
  const picks: Record<string, readonly number[]> = {};
  const firsts: Record<string, boolean> = {};
  for (const question of questionsOf(lesson)) {
    const answer = grade.answers[question.name];
    if (!answer) continue;
    const key = pickKey(question, question.block);
    const picked = pickedIn(question.prediction, answer);
    if (picked.length > 0) picks[key] = picked;
    if (answer.right !== undefined) firsts[key] = answer.right;
  }
  return { ...record, stage: { ...record.stage, picks }, firsts, grade };
}
