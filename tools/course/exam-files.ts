/** Reads `lessons/TOPIC/exam.yaml`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { join } from '../../src/node/files/paths.ts';
import type { ExamQuestion, Exams } from '../../src/features/practice/exam/exam.ts';
import { stepHref } from '../../src/app/course/step-link.ts';
import { currentStop } from '../../src/stored/ids/redirects.ts';
import { readSlideText } from '../../src/course/lecture/slide-text.ts';
import type { Lesson, Prose } from '../../src/course/lesson/lesson.ts';

const runSchema = v.strictObject({
  protocol: v.string(),
  nodes: v.array(v.string()),
  options: v.optional(v.record(v.string(), v.union([v.string(), v.number(), v.boolean()])), {}),
  timers: v.optional(v.picklist(['held', 'run']), 'held'),
  script: v.string(),
});

const questionSchema = v.pipe(
  v.strictObject({
    question: v.string(),
    answer: v.string(),
    steps: v.array(v.string()),
    runs: v.optional(v.array(runSchema), []),
    /** What in the answer no run shows, and why. */
    reasoned: v.optional(v.string()),
  }),
  v.check(
    ({ runs, reasoned }) => runs.length > 0 || Boolean(reasoned),
    'an answer needs "runs" that check it, or "reasoned" to say why no run can',
  ),
  v.check(({ steps }) => steps.length > 0, 'a question needs the "steps" that teach it'),
);

export type AnswerRun = v.InferOutput<typeof runSchema>;
export type WrittenQuestion = v.InferOutput<typeof questionSchema>;

export function parseExam(text: string, file: string): readonly WrittenQuestion[] {
  const parsed = v.safeParse(v.array(questionSchema), parse(text));
  if (!parsed.success) throw new Error(`${file}: ${v.summarize(parsed.issues)}`);
  return parsed.output;
}

function proseOf(markdown: string, place: string): Prose {
  const { prose, problems, notices } = readSlideText(markdown, { definitions: {}, lang: 'en' });
  const [problem] = [...problems, ...notices];
  if (problem) throw new Error(`${place}: ${problem.message}`);
  return prose;
}

/** Throws with the place of the first error. */
export function readExam(text: string, file: string, lessons: readonly Lesson[]): readonly ExamQuestion[] {
  return parseExam(text, file).map(({ question, answer, steps }, i) => {
    const place = `${file}, question ${i + 1}`;
    return {
      question: proseOf(question, place),
      answer: proseOf(answer, place),
      steps: steps.map((path) => {
        const [lessonId, stepId] = currentStop(...(path.split('/', 2) as [string, string]));
        const lesson = lessons.find(({ id }) => id === lessonId);
        const step = lesson?.steps.find(({ id }) => id === stepId);
        if (!lesson || !step)
          throw new Error(`${place}: there is no step "${path}"; write LESSON/STEP with their ids`);
        return {
          title: step.title,
          href: stepHref(lesson, step),
          lesson: lesson.id,
          isOptional: step.isOptional ?? false,
        };
      }),
    };
  });
}

export const examFiles = (root: string): readonly (readonly [topic: string, file: string])[] =>
  readdirSync(root)
    .map((topic) => [topic, join(root, topic, 'exam.yaml')] as const)
    .filter(([, file]) => existsSync(file));

export const readExams = (root: string, lessons: readonly Lesson[]): Exams =>
  Object.fromEntries(
    examFiles(root).map(([topic, file]) => [topic, readExam(readFileSync(file, 'utf8'), file, lessons)]),
  );
