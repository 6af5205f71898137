/** Joins the lines of a paragraph. A break stands for a space, except in Chinese and Japanese, which have none. */

const WIDE_PUNCTUATION = /[\u3001-\u303f\uff01-\uff65]/;
const WIDE_LETTER = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー]/u;
/** Markup, and the punctuation that all scripts share. */
const NEUTRAL = /[*_~[\]“”‘’…—]/;
/** The part of `[[term|as written]]` that is not shown. */
const TERM_NAME = /^\[\[[^\]|]*\|/;
/** How many characters on each side of a break are looked at. */
const REACH = 12;

function separator(before: string, after: string): string {
  const isTelling = (character: string): boolean => !NEUTRAL.test(character);
  const sides = [
    [...before.slice(-REACH)].findLast(isTelling) ?? '',
    [...after.replace(TERM_NAME, '').slice(0, REACH)].find(isTelling) ?? '',
  ];
  return sides.some((side) => WIDE_PUNCTUATION.test(side)) || sides.every((side) => WIDE_LETTER.test(side))
    ? ''
    : ' ';
}

/** `before` and `after` are the surrounding text, which decides about a break at either end. */
export const joinLines = (lines: readonly string[], before = '', after = ''): string =>
  lines
    .map((line, i) => (i === 0 ? line : separator(lines[i - 1]! || before, line || after) + line))
    .join('');
