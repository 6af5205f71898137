/** The open exam questions that end each topic. */
import type { Prose } from '../../../course/lesson/lesson.ts';

export interface ExamQuestion {
  readonly question: Prose;
  readonly answer: Prose;
  /** The steps that teach it. */
  readonly steps: readonly { readonly title: string; readonly href: string }[];
}

/** The questions by topic id. */
export type Exams = Readonly<Record<string, readonly ExamQuestion[]>>;
