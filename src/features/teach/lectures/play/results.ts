/** A student's results in a lecture, read from the answers that lessons and practice problems save. */
import { copiedNames } from '../../../../stored/grades/copied-questions.ts';
import { plain } from '../../../../course/lesson/lesson.ts';
import { gradedQuestionsOf } from '../../../../course/lesson/questions.ts';
import { allAnswers, answersIn } from '../../../../app/course/answers.ts';
import { attemptAt } from '../../../practice/attempts.ts';
import type { LoadedItem } from '../content/load-items.ts';

export interface ItemResult {
  /** `lesson/question` or `topic/number`. */
  readonly name: string;
  /** The index of the item. */
  readonly index: number;
  readonly label: string;
  /** Undefined until it is answered. */
  readonly score: number | undefined;
  readonly outOf: number;
}

function resultsIn({ target: { problem, lesson, step } }: LoadedItem, index: number): readonly ItemResult[] {
  if (problem) {
    const { kind, seed, title, parts } = problem;
    return [
      {
        name: `${kind}/${seed}`,
        index,
        label: title,
        score: attemptAt(kind, seed).score ?? undefined,
        outOf: parts.length,
      },
    ];
  }
  return gradedQuestionsOf({ ...lesson, steps: [step] }).map(({ name, prediction }) => {
    const answer = answersIn(lesson).find(([question]) => question.name === name)?.[1];
    return {
      name,
      index,
      label: plain(prediction.question),
      score: answer && Number(answer.right),
      outOf: 1,
    };
  });
}

/** One result for each question and problem, even if the lecture uses it twice. */
export function resultsOf(items: readonly LoadedItem[]): readonly ItemResult[] {
  const results = items
    .flatMap(resultsIn)
    .filter(({ name }, i, all) => all.findIndex((other) => other.name === name) === i);
  const answers = allAnswers();
  return results.map((result) => {
    const [copied] = copiedNames(result.name, results).flatMap((name) => answers[name] ?? []);
    return copied && result.score === undefined ? { ...result, score: Number(copied.right) } : result;
  });
}
