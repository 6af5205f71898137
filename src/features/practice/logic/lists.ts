/** List helpers for the generators. */

/** Both bounds are included. */
export const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** Node names, such as S1, S2 and S3. */
export const numbered = (letter: string, count: number): readonly string[] =>
  range(1, count).map((n) => letter + n);

export const without = <T>(items: readonly T[], ...excluded: readonly T[]): readonly T[] =>
  items.filter((item) => !excluded.includes(item));

export const subsetsOf = <T>(items: readonly T[], size: number): readonly (readonly T[])[] =>
  size === 0
    ? [[]]
    : items.flatMap((item, i) => subsetsOf(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
