/** Counts the questions of a set of lessons, and scores strategies that guess without reading. */
import { isReasoned, type Lesson, type Option, plain, takesMany } from '../course/lesson/lesson.ts';
import { gradedQuestionsOf } from '../course/lesson/questions.ts';

/** A strategy rates each option and picks at random among the best. */
type Strategy = (text: string, index: number, all: readonly string[]) => number;

const matching =
  (pattern: RegExp): Strategy =>
  (text) =>
    Number(pattern.test(text));

/** A clause that justifies or qualifies an option. */
const REASON = /\b(because|since|which)\b|, (as|so) /i;

const verdictOf = (text: string): string | undefined =>
  /^(yes|no)(?=[.,:]|$)/i.exec(text)?.[1]?.toLowerCase();

const STRATEGIES: Readonly<Record<string, Strategy>> = {
  'first option': (_, i) => -i,
  'second option': (_, i) => Number(i === 1),
  'third option': (_, i) => Number(i === 2),
  'last option': (_, i) => i,
  'longest option': (text) => text.length,
  'shortest option': (text) => -text.length,
  'always Yes': matching(/^yes\b/i),
  'always No': matching(/^no([.,:]|$)/i),
  'never Yes': (text) => Number(!/^yes\b/i.test(text)),
  'the only Yes or No': (text, _, all) =>
    Number(
      all.length > 2 &&
        verdictOf(text) !== undefined &&
        all.filter((one) => verdictOf(one) === verdictOf(text)).length === 1,
    ),
  'an option with a qualifier': matching(/\b(but|although|though|even|any|unless|however)\b/i),
  'an option with a reason': matching(REASON),
  'an option without a reason': (text) => Number(!REASON.test(text)),
};

export interface GuessScore {
  readonly strategy: string;
  /** The number of questions in which the strategy prefers some options to others. Only those are scored. */
  readonly questions: number;
  /** Percentages. */
  readonly score: number;
  readonly chance: number;
}

const shareCorrect = (options: readonly Option[]): number =>
  options.filter(({ right }) => right).length / options.length;

/** The expected score of each strategy on the questions that have one correct option. */
export function guessScores(lessons: readonly Lesson[]): readonly GuessScore[] {
  const questions = lessons.flatMap(gradedQuestionsOf).filter(({ prediction }) => !takesMany(prediction));
  return Object.entries(STRATEGIES).map(([strategy, rate]) => {
    const guesses = questions.flatMap(({ prediction: { options } }) => {
      const ratings = options.map(({ text }) => plain(text)).map(rate);
      const best = options.filter((_, i) => ratings[i] === Math.max(...ratings));
      return best.length < options.length
        ? [{ score: shareCorrect(best), chance: shareCorrect(options) }]
        : [];
    });
    const mean = (key: 'score' | 'chance'): number =>
      (100 * guesses.reduce((sum, guess) => sum + guess[key], 0)) / Math.max(1, guesses.length);
    return { strategy, questions: guesses.length, score: mean('score'), chance: mean('chance') };
  });
}

/** For example `3 simulated, 1 reasoned`. */
export function questionCounts(lessons: readonly Lesson[]): string {
  const questions = lessons.flatMap(gradedQuestionsOf).map(({ prediction }) => prediction);
  const simulated = questions.filter(({ options }) => options.every(({ claim }) => claim)).length;
  const reasoned = questions.filter(isReasoned).length;
  const others = questions.length - simulated - reasoned;
  return `${simulated} simulated, ${reasoned} reasoned${others > 0 ? `, ${others} unchecked` : ''}`;
}
