/** The ids of the questions and options that were released in 4cb0802 and 11bb933, which knew them only by position. */
import type { Lesson } from '../../course/lesson/lesson.ts';

/** The id of a step's question number `n`, counted from 0. */
export const questionIdAt = (step: string, n: number): string => (n === 0 ? step : `${step}-${n + 1}`);

/** The id of a question's option number `n`, counted from 0. */
export const optionIdAt = (n: number): string => (n + 10).toString(36);

interface PositionalQuestion {
  readonly id: string;
  /** Its index among the blocks of its step, which records use as its key. */
  readonly block: number;
  readonly options: readonly string[];
  /** Indexes of the correct options. */
  readonly correct: readonly number[];
}

export interface PositionalStep {
  readonly id: string;
  /** With the index of the moment that each showed. Those of 4cb0802 were never given ids. */
  readonly stops: readonly { readonly id?: string | undefined; readonly moment: number }[];
  readonly questions: readonly PositionalQuestion[];
}

/** The ids that were later given to the positions in a lesson. */
export interface PositionalLesson {
  readonly id: string;
  readonly script: string;
  readonly steps: readonly PositionalStep[];
}

export const withLaterIds = (lesson: Lesson, { script, steps }: PositionalLesson): Lesson => ({
  ...lesson,
  script,
  steps: lesson.steps.map((step, i) => ({
    ...step,
    stops: step.stops!.map((id, n) => steps[i]!.stops[n]!.id ?? id),
    blocks: step.blocks.map((block, index) => {
      if (block.kind !== 'predict') return block;
      const { id, options } = steps[i]!.questions.find((question) => question.block === index)!;
      return { ...block, id, options: block.options.map((option, n) => ({ ...option, id: options[n]! })) };
    }),
  })),
});
