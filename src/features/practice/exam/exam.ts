/** The open exam questions that end each topic. */
import type { Prose } from '../../../course/lesson/lesson.ts';

export interface ExamSource {
  readonly title: string;
  readonly href: string;
  /** The id of its lesson. */
  readonly lesson: string;
  /** It is under “Go deeper”. */
  readonly isOptional: boolean;
}

export interface ExamQuestion {
  readonly question: Prose;
  readonly answer: Prose;
  /** The steps that teach it. */
  readonly steps: readonly ExamSource[];
}

/** The questions by topic id. */
export type Exams = Readonly<Record<string, readonly ExamQuestion[]>>;

/** Whether no step that teaches the question is on the main path. `core` has the ids of the core's lessons. */
export const needsOptionalMaterial = ({ steps }: ExamQuestion, core: readonly string[]): boolean =>
  steps.every(({ lesson, isOptional }) => isOptional || !core.includes(lesson));
