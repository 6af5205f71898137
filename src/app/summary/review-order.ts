/** Orders a question's options for a review, so that remembering a position does not answer it. */
import { roll } from '../../engine/random.ts';
import { type Lesson, type Option, plain, type Prediction } from '../../course/lesson/lesson.ts';
import { asDigits } from '../../course/lesson/number-words.ts';
import { inFileOrder, type Question, questionsOf } from '../../course/lesson/questions.ts';

/** An option that says nothing without the others before it, such as "Both." or "None of these". */
const SUMS_UP =
  /^(both|neither|either)( one)?\.?$|^(both|neither|either|all|none)( \w+)? of (them|these|the above)\.?$/i;

/** With two options, each try has an even chance. */
const TRIES = 40;

/** Whether the options differ only in a number. A digit in a name such as S2 does not count. */
function areNumbers(options: readonly Option[]): boolean {
  const shapeOf = ({ text }: Option): string =>
    plain(text)
      .replace(/^none\b/i, '0')
      .replace(/\p{L}+/gu, asDigits)
      .replace(/\b\d+/, '#')
      .replace(/s?\.?$/, '');
  return new Set(options.map(shapeOf)).size === 1;
}

/**
 * Numbers keep their order, and options that sum up the others come last. The rest are shuffled so that, if possible,
 * the correct answer is not where it was in `before`, the ids of the options as the reader last saw them.
 */
export function inReviewOrder(question: Prediction, before: readonly string[], seed: number): Prediction {
  if (areNumbers(question.options)) return question;
  const { options: written } = inFileOrder(question);
  const last = written.filter(({ text }) => SUMS_UP.test(plain(text)));
  const free = written.filter((option) => !last.includes(option));
  const orders = Array.from({ length: TRIES }, (_, attempt): readonly Option[] => {
    const rank = (option: Option): number => roll(seed, attempt, free.indexOf(option));
    return [...free.toSorted((a, b) => rank(a) - rank(b)), ...last];
  });
  const correct = new Set(written.flatMap(({ id, right }) => (right ? id! : [])));
  const moved = orders.find((order) => order.some(({ right }, i) => right !== correct.has(before[i]!)));
  return { ...question, options: moved ?? orders[0]! };
}

/** The option ids of each question, as its last review of this visit had them. */
const lastOrders = new Map<string, readonly string[]>();

const idsOf = ({ options }: Prediction): readonly string[] => options.map(({ id }) => id!);

/** The lesson for one more review of a question. An author who has not asked for shuffling may rely on the order. */
export function withOptionsMoved(lesson: Lesson, { name, step, block, prediction }: Question): Lesson {
  if (!lesson.shuffle) return lesson;
  const moved = inReviewOrder(prediction, lastOrders.get(name) ?? idsOf(prediction), Date.now());
  const { blocks, ...rest } = lesson.steps[step]!;
  return { ...lesson, steps: lesson.steps.with(step, { ...rest, blocks: blocks.with(block, moved) }) };
}

/** Notes that the reader has seen a question as it is in this lesson. */
export function noteOrder(lesson: Lesson, name: string): void {
  lastOrders.set(name, idsOf(questionsOf(lesson).find((one) => one.name === name)!.prediction));
}
