/** The user's answers, saved in this browser for the summary of a lesson and for review. */
import * as v from 'valibot';
import { optionIdAt, questionIdAt } from '../../../stored/ids/positional-ids.ts';
import { redirects } from '../../../stored/ids/redirects.ts';
import {
  hasSameVerdict,
  pickedIn,
  redirected,
  type SavedAnswers,
  withRewordings,
} from '../../../stored/progress/saved-answers.ts';
import { editionIn, isOwn } from '../../../course/lesson/ids/id.ts';
import { isCorrectAnswer, type Lesson } from '../../../course/lesson/lesson.ts';
import {
  gradedQuestionsOf,
  fileIndexes,
  inFileOrder,
  optionIds,
  type Question,
  questionsOf,
} from '../../../course/lesson/questions.ts';
import { short, upTo } from '../../../playback/player/validation.ts';
import { type LessonPlayer, pickKey } from '../../../playback/player/lesson-player.ts';
import { requestPersistence } from '../../shell/persistence.ts';
import { readTable, type StoredTable, updateTable } from '../../shell/stored-table.ts';

/** 11bb933 saved neither `options` nor `step`, and named a question `lesson/step/n`. */
const schema = v.object({
  /** The indexes that the chosen options had at the time, and their ids. */
  picked: v.pipe(v.array(upTo(100)), v.maxLength(100), v.readonly()),
  options: v.optional(v.pipe(v.array(short(100)), v.readonly())),
  step: v.optional(short(200)),
  right: v.boolean(),
  /** In ms since 1970. */
  when: upTo(Number.MAX_SAFE_INTEGER),
});
type StoredAnswer = Readonly<v.InferOutput<typeof schema>>;

export type Answer = StoredAnswer & { readonly options: readonly string[] };

export const isStoredAnswer = (value: unknown): value is StoredAnswer => v.is(schema, value);

export const storedAnswers = (): StoredTable<StoredAnswer> => readTable('answers', isStoredAnswer);

const namedAnswers = (): readonly (readonly [name: string, Answer])[] =>
  Object.entries(storedAnswers().entries).map(([name, answer]): [string, Answer] => {
    const [lesson = '', step = '', n] = name.split('/');
    const options = answer.options ?? answer.picked.map(optionIdAt);
    return [
      n === undefined || isOwn(lesson) ? name : `${lesson}/${questionIdAt(step, Number(n))}`,
      { ...answer, options },
    ];
  });

/** The latest answer to each question, by the question's current name. */
export const allAnswers = (): SavedAnswers<Answer> =>
  redirected(namedAnswers(), (a, b) => (b.when > a.when ? b : a));

/** The answered questions of a lesson. `picked` refers to the options as they are now, and is empty if they changed. */
export function answersIn(lesson: Lesson): readonly (readonly [Question, Answer])[] {
  // An earlier edition has the names under which its answers were saved.
  const answers = editionIn(lesson.id)
    ? Object.fromEntries(namedAnswers())
    : withRewordings(lesson, allAnswers());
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

/** Option ids by question name. Unlike the saved answers, they end with the visit, so a later one can answer afresh. */
const recent = new Map<string, readonly string[]>();

/** Saves each answer when it is revealed, and again if it is changed. Returns an unsubscribe function. */
export function keepAnswers(lessonPlayer: LessonPlayer): () => void {
  const { stops } = lessonPlayer.playback;
  const revealedAt = new Map(
    gradedQuestionsOf(lessonPlayer.lesson).map((question) => [
      question,
      stops.findIndex(({ step, answers }) => step === question.step && answers.includes(question.block)),
    ]),
  );
  const saved = new Map<Question, readonly number[]>();
  const listener = (): void => {
    const { stopIndex, picks } = lessonPlayer.store.getState();
    for (const [question, answered] of revealedAt) {
      const picked = picks[pickKey(question, question.block)] ?? [];
      if (picked.length === 0 || stopIndex < answered || picked === saved.get(question)) continue;
      saved.set(question, picked);
      const given: Answer = {
        picked: fileIndexes(question.prediction, picked),
        options: optionIds(question.prediction, picked),
        step: lessonPlayer.lesson.steps[question.step]!.id,
        right: isCorrectAnswer(question.prediction, picked),
        when: Date.now(),
      };
      updateTable(storedAnswers(), { [question.name]: given });
      recent.set(question.name, given.options);
      requestPersistence();
    }
  };
  return lessonPlayer.store.subscribe(listener);
}

/** Restores the picks of the questions that lie behind the current stop, and lets jumps pass those that were ever answered. Returns a function to call on leaving. */
export function resumePicks({ lesson, playback, store, passedQuestions }: LessonPlayer): () => void {
  for (const [question] of answersIn(lesson)) passedQuestions.add(pickKey(question, question.block));
  const questions = questionsOf(lesson);
  const behind = playback.stops.slice(0, store.getState().stopIndex + 1);
  const restored = questions.flatMap(({ name, step, block, prediction }) => {
    const options = recent.get(name);
    return options?.length && behind.some((stop) => stop.step === step && stop.answers.includes(block))
      ? [[pickKey({ step }, block), pickedIn(prediction, { options })] as const]
      : [];
  });
  if (restored.length > 0)
    store.setState(({ picks }) => ({ picks: { ...Object.fromEntries(restored), ...picks } }));
  return () => {
    const { picks } = store.getState();
    for (const one of questions)
      recent.set(one.name, optionIds(one.prediction, picks[pickKey(one, one.block)] ?? []));
  };
}

/** The names of these lessons' questions whose latest answer is wrong, oldest first. */
export const mistakesIn = (
  lessons: readonly Pick<Lesson, 'id'>[],
  answers: SavedAnswers<StoredAnswer> = allAnswers(),
): readonly string[] =>
  Object.entries(answers)
    .filter(
      ([name, { right }]) =>
        !right &&
        redirects.questions.get(name) !== null &&
        lessons.some(({ id }) => name.startsWith(`${id}/`)),
    )
    .sort(([, a], [, b]) => a.when - b.when)
    .map(([name]) => name);
