/** Text helpers for the generals' narration. */
import { listInWords } from '../../engine/words.ts';
import { namesOn, type Path } from './paths.ts';
import { countsOf } from './orders.ts';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** `two`, `seven`; beyond ten the digits. */
export const numberInWords = (count: number): string => NUMBERS[count] ?? String(count);

/** Describes a value and its path: `L3 says that L2 says that the commander says EAT`. */
export function pathInWords(path: Path, word: string): string {
  const [, ...names] = namesOn(path);
  if (names.length === 0) return `the commander says ${word}`;
  const chain = names.reverse().map((id) => `${id} says`);
  return `${chain.join(' that ')} that the commander says ${word}`;
}

/** Describes a path on which no message came: `no report from L3 of what the commander says`. */
export function absenceInWords(path: Path): string {
  const [sender, ...earlier] = namesOn(path).slice(1).reverse();
  if (sender === undefined) return 'no order from the commander';
  return `no report from ${sender} of what ${[...earlier, 'the commander'].join(' says that ')} says`;
}

/** `2 × ATTACK and 1 × EAT`. */
export const votesInWords = (votes: readonly { readonly word: string }[]): string =>
  listInWords(countsOf(votes.map(({ word }) => word)).map(([word, count]) => `${count} × ${word}`));

/** The start of a sentence, such as `Both loyal lieutenants decide`. */
export const allDecideInWords = (count: number): string =>
  count === 1
    ? 'The one loyal lieutenant decides'
    : `${count === 2 ? 'Both' : `All ${numberInWords(count)}`} loyal lieutenants decide`;
