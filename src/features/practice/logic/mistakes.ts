/** Finds where an incorrect answer departs from the correct one. */
import type { Part } from './problem.ts';

/** Explains the first item that does not belong in a set, or else the first that is missing from it. */
export const setMistake =
  (
    answer: readonly string[],
    extra: (item: string) => string,
    missing: (item: string) => string,
  ): Part['mistake'] =>
  (given) => {
    const wrong = given.find((item) => !answer.includes(item));
    return wrong === undefined ? missing(answer.find((item) => !given.includes(item))!) : extra(wrong);
  };

/** The first position at which two sequences differ, or at which one of them ends. */
export function firstDifference(given: readonly string[], answer: readonly string[]): number {
  const at = given.findIndex((item, i) => item !== answer[i]);
  return at < 0 ? given.length : at;
}
