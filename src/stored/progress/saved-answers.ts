/** Matches saved answers with the questions of the current version of a lesson. */
import * as v from 'valibot';
import { isOwn } from '../../course/lesson/ids/id.ts';
import { isCorrectAnswer, type Lesson, type Prediction } from '../../course/lesson/lesson.ts';
import { identityOf, questionsOf } from '../../course/lesson/questions.ts';
import { currentOption } from '../ids/redirects.ts';
import { short } from '../../playback/player/validation.ts';

export const answerFields = {
  /** The ids of the chosen options. */
  options: v.pipe(v.array(short(100)), v.readonly()),
  /** Absent until the answer has been revealed, and for a poll. */
  right: v.optional(v.boolean()),
  /** The id of the question's step. */
  step: v.optional(short(200)),
};
export type SavedAnswer = Readonly<v.InferOutput<v.ObjectSchema<typeof answerFields, undefined>>>;

/** Answers by question name. */
export type SavedAnswers<T = SavedAnswer> = Readonly<Record<string, T>>;

/** The id that an option, saved under the question `name`, has in this edition of the question. */
export const optionIn = ({ options }: Prediction, name: string, id: string): string =>
  options.some((option) => option.id === id) ? id : currentOption(name, id);

/** The indexes that the chosen options have now; none if one of them is gone. */
export function pickedIn({ options }: Prediction, answer: SavedAnswer): readonly number[] {
  const picked = answer.options.map((id) => options.findIndex((option) => option.id === id));
  return picked.includes(-1) ? [] : picked;
}

/** Whether the chosen options would get the same verdict today. If not, showing them would misreport the answer. */
export const hasSameVerdict = (question: Prediction, answer: SavedAnswer): boolean =>
  answer.right === undefined || answer.right === isCorrectAnswer(question, pickedIn(question, answer));

/**
 * Users' lessons have no redirects, and rewording a question changes its derived id. So an answer whose question is gone
 * moves to an unanswered question of the same step, if exactly one has the chosen options and gives the same verdict.
 */
export function withRewordings<T extends SavedAnswer>(
  lesson: Lesson,
  saved: SavedAnswers<T>,
): SavedAnswers<T> {
  if (!isOwn(lesson.id)) return saved;
  const questions = questionsOf(lesson);
  const answers = new Map(Object.entries(saved));
  for (const [name, answer] of Object.entries(saved)) {
    if (!name.startsWith(`${identityOf(lesson)}/`) || questions.some((question) => question.name === name))
      continue;
    const [heir, rival] = questions.filter(
      (question) =>
        lesson.steps[question.step]!.id === answer.step &&
        !answers.has(question.name) &&
        pickedIn(question.prediction, answer).length > 0 &&
        hasSameVerdict(question.prediction, answer),
    );
    if (!heir || rival) continue;
    answers.delete(name);
    answers.set(heir.name, answer);
  }
  return Object.fromEntries(answers);
}
