/** The door for the answers that a browser has saved. */
import * as v from 'valibot';
import { editionIn, isOwn } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { gradedQuestionsOf, inFileOrder, optionIds, type Question } from '../../course/lesson/questions.ts';
import { upTo } from '../../playback/player/validation.ts';
import { optionIdAt, questionIdAt } from '../ids/positional-ids.ts';
import { currentOption, currentQuestion } from '../ids/redirects.ts';
import {
  answerFields,
  hasSameVerdict,
  pickedIn,
  type SavedAnswers,
  withRewordings,
} from './saved-answers.ts';

/** 11bb933 saved neither `options` nor `step`, and named a question `lesson/step/n`. */
const schema = v.object({
  ...answerFields,
  options: v.optional(answerFields.options),
  /** The indexes that the chosen options had at the time. */
  picked: v.pipe(v.array(upTo(100)), v.maxLength(100), v.readonly()),
  right: v.boolean(),
  /** In ms since 1970. */
  when: upTo(Number.MAX_SAFE_INTEGER),
});
export type StoredAnswer = Readonly<v.InferOutput<typeof schema>>;

export type Answer = StoredAnswer & { readonly options: readonly string[] };

export const isStoredAnswer = (value: unknown): value is StoredAnswer => v.is(schema, value);

const namedAnswers = (stored: SavedAnswers<StoredAnswer>): readonly (readonly [name: string, Answer])[] =>
  Object.entries(stored).map(([name, answer]): [string, Answer] => {
    const [lesson = '', step = '', n] = name.split('/');
    const options = answer.options ?? answer.picked.map(optionIdAt);
    return [
      n === undefined || isOwn(lesson) ? name : `${lesson}/${questionIdAt(step, Number(n))}`,
      { ...answer, options },
    ];
  });

/** The latest answer to each question, by the question's current name. */
export function restoreAnswers(stored: SavedAnswers<StoredAnswer>): SavedAnswers<Answer> {
  const answers = new Map<string, Answer>();
  for (const [name, answer] of namedAnswers(stored))
    if (answer.when > (answers.get(currentQuestion(name))?.when ?? -1))
      answers.set(currentQuestion(name), {
        ...answer,
        options: answer.options.map((id) => currentOption(name, id)),
      });
  return Object.fromEntries(answers);
}

/** The answered questions of a lesson. `picked` refers to the options as they are now, and is empty if they changed. */
export function restoreAnswersIn(
  lesson: Lesson,
  stored: SavedAnswers<StoredAnswer>,
): readonly (readonly [Question, Answer])[] {
  // An earlier edition has the names under which its answers were saved.
  const answers = editionIn(lesson.id)
    ? Object.fromEntries(namedAnswers(stored))
    : withRewordings(lesson, restoreAnswers(stored));
  const questions = gradedQuestionsOf(lesson);
  return questions.flatMap((question) => {
    const { name, step, prediction } = question;
    // In a user's lesson, an answer from 11bb933 can be found only by position.
    const n = questions.filter((other) => other.step === step).indexOf(question);
    const old = answers[`${lesson.id}/${lesson.steps[step]!.id}/${n}`];
    const answer =
      answers[name] ?? (old && { ...old, options: optionIds(inFileOrder(prediction), old.picked) });
    if (!answer) return [];
    return [
      [
        question,
        { ...answer, picked: hasSameVerdict(prediction, answer) ? pickedIn(prediction, answer) : [] },
      ] as const,
    ];
  });
}
