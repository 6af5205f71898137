/** The ids of the questions and options that were released in 4cb0802 and 11bb933, which knew them only by position. */

/** The id of a step's question number `n`, counted from 0. */
export const questionIdAt = (step: string, n: number): string => (n === 0 ? step : `${step}-${n + 1}`);

/** The id of a question's option number `n`, counted from 0. */
export const optionIdAt = (n: number): string => (n + 10).toString(36);
