/** The questions of a lesson, with the names under which their answers are saved. */
import { plainId } from './ids/id.ts';
import { isPoll, type Lesson, type Prediction } from './lesson.ts';

export interface Question {
  /** `lesson/question`, the same on every device and in every version. */
  readonly name: string;
  /** Indexes of its step and its block in this version. */
  readonly step: number;
  readonly block: number;
  readonly prediction: Prediction;
}

/** The name under which a lesson's answers, progress and grade are saved. */
export const identityOf = ({ id, identity }: Pick<Lesson, 'id' | 'identity'>): string =>
  identity ?? plainId(id);

/** All questions in order, including polls. */
export const questionsOf = (lesson: Lesson): readonly Question[] =>
  lesson.steps.flatMap(({ blocks }, step) =>
    blocks.flatMap((prediction, block) =>
      prediction.kind === 'predict'
        ? [{ name: `${identityOf(lesson)}/${prediction.id!}`, step, block, prediction }]
        : [],
    ),
  );

/** The questions that have a correct answer. */
export const gradedQuestionsOf = (lesson: Lesson): readonly Question[] =>
  questionsOf(lesson).filter(({ prediction }) => !isPoll(prediction));

/** The ids of the options at these indexes. */
export const optionIds = ({ options }: Prediction, picked: readonly number[]): readonly string[] =>
  picked.flatMap((i) => options[i]?.id ?? []);

/** The question with its options as the file lists them. Option indexes in stored data and embed messages refer to this order. */
export const inFileOrder = (question: Prediction): Prediction => ({
  ...question,
  options: question.options.toSorted((a, b) => a.line - b.line),
});

/** Converts indexes of displayed options to indexes in the file. */
export const fileIndexes = (question: Prediction, picked: readonly number[]): readonly number[] =>
  picked.map((i) => inFileOrder(question).options.indexOf(question.options[i]!));
