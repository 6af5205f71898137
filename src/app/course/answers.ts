/** The user's answers, saved in this browser for the summary of a lesson and for review. */
import { isWithdrawn } from '../../stored/ids/redirects.ts';
import { pickedIn, type SavedAnswers } from '../../stored/progress/saved-answers.ts';
import { isCorrectAnswer, type Lesson } from '../../course/lesson/lesson.ts';
import {
  gradedQuestionsOf,
  fileIndexes,
  optionIds,
  type Question,
  questionsOf,
} from '../../course/lesson/questions.ts';
import { type LessonPlayer, pickKey } from '../../playback/player/lesson-player.ts';
import { requestPersistence } from '../shell/persistence.ts';
import { readTable, type StoredTable, updateTable } from '../shell/stored-table.ts';
import {
  type Answer,
  isStoredAnswer,
  restoreAnswers,
  restoreAnswersIn,
  type StoredAnswer,
} from '../../stored/progress/restore-answers.ts';

export const storedAnswers = (): StoredTable<StoredAnswer> => readTable('answers', isStoredAnswer);

/** The latest answer to each question, by the question's current name. */
export const allAnswers = (): SavedAnswers<Answer> => restoreAnswers(storedAnswers().entries);

export const answersIn = (lesson: Lesson): readonly (readonly [Question, Answer])[] =>
  restoreAnswersIn(lesson, storedAnswers().entries);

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
        !right && !isWithdrawn(name) && lessons.some(({ id }) => name.startsWith(`${id}/`)),
    )
    .sort(([, a], [, b]) => a.when - b.when)
    .map(([name]) => name);
