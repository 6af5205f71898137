/** Reads and grades a typed answer. */
import { range } from './lists.ts';
import type { Part } from './problem.ts';

export const MAX_ANSWER_LENGTH = 200;

/** An unreadable answer does not count as an attempt. */
export interface Grading {
  readonly result: 'correct' | 'incorrect' | 'unreadable';
  readonly message: string;
}

/** How an empty set or sequence is written. */
export const NONE = 'none';

export const answerText = ({ answer }: Part): string => answer.join(' ') || NONE;

/** Case, brackets and the choice of separator do not matter. */
export function grade(part: Part, text: string): Grading {
  const given = readAnswer(part, text);
  if (typeof given === 'string') return { result: 'unreadable', message: given };
  const key = (items: readonly string[]): string =>
    (part.shape === 'set' ? items.toSorted() : items).join(' ');
  const isCorrect = part.accepts ? part.accepts(given) : key(given) === key(part.answer);
  return isCorrect
    ? { result: 'correct', message: part.explanation }
    : { result: 'incorrect', message: `${part.mistake(given)} ${part.hint}` };
}

const MAX_RANGE = 100;

/** `1-3` and `3–1` are ranges. In `3-2-1`, the dashes are separators. */
function expandRange(word: string): readonly string[] {
  if (!/^\d+(?:-\d+)+$/.test(word)) return [word];
  const numbers = word.split('-');
  if (numbers.length > 2) return numbers;
  const [from, to] = numbers.map(Number) as [number, number];
  if (!(Math.abs(to - from) < MAX_RANGE)) return [word];
  return (from <= to ? range(from, to) : range(to, from).toReversed()).map(String);
}

/** The items of an answer, or an error message. */
function readAnswer({ shape, items }: Part, text: string): readonly string[] | string {
  if (text.length > MAX_ANSWER_LENGTH) return `Use at most ${MAX_ANSWER_LENGTH} characters.`;
  const words = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/(?<=\d)\s*(?:[-–—−]|\.{2,3}|to|through)\s*(?=\d)/g, '-')
    .split(/->|\.\s*$|\band\b|[\s\p{Cf},;|→()[\]{}⟨⟩<>"'“”‘’`]/u)
    .filter(Boolean);
  if (words.length === 0) return shape === 'set' ? 'Select at least one box.' : 'Enter an answer.';
  if (shape !== 'one' && words.join(' ') === NONE) return [];
  const given: string[] = [];
  for (const word of shape === 'one' ? words : words.flatMap(expandRange)) {
    const item = items ? items.find((one) => one.toLowerCase() === word) : /^0*(\d+)$/.exec(word)?.[1];
    if (item === undefined)
      return `“${word.slice(0, 20)}” is not ${items ? `one of: ${items.join(', ')}` : 'a whole number'}.${shape === 'one' ? '' : ' Separate items with spaces or commas.'}`;
    given.push(item);
  }
  if (shape === 'one' && given.length > 1) return `Enter a single ${items ? 'value' : 'number'}.`;
  return shape === 'set' ? [...new Set(given)] : given;
}
