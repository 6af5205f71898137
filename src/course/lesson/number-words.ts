/** Normalizes spelled-out numbers, for comparing the text of options. */
const NUMBERS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');

/** Converts `Three` to `3`, and returns any other word unchanged. */
export function asDigits(word: string): string {
  const number = NUMBERS.indexOf(word.toLowerCase());
  return number < 0 ? word : String(number);
}
