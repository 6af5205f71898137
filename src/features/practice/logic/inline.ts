/** Formats the text of a problem, in which backticks mark code. Formulas do not break across lines. */
import type { Inline } from '../../../course/lesson/lesson.ts';

export const inlineOf = (source: string): readonly Inline[] =>
  source
    .replace(/ ([+−=>]) /g, '\u00a0$1\u00a0')
    .split('`')
    .map((text, i) => ({ kind: i % 2 === 0 ? 'text' : 'code', text }));
