/** Finds the words in an author's text, which may be in a script that has no spaces between them. */

const UNSPACED =
  /([\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]+)/u;

export const isUnspaced = (text: string): boolean => UNSPACED.test(text);

let segmenter: Intl.Segmenter | undefined;

/** Cuts a text around each word of such a script. The rest stays whole, since Unicode's rules would cut up `X=1`. */
export const segmentsOf = (text: string): readonly string[] =>
  text.split(UNSPACED).flatMap((part, i) => {
    if (i % 2 === 0) return part || [];
    // The script selects the dictionary, whatever the locale.
    segmenter ??= new Intl.Segmenter('en', { granularity: 'word' });
    return Array.from(segmenter.segment(part), ({ segment }) => segment);
  });

/** The text with spaces between its words, for code that splits there. */
export const spacedOut = (text: string): string => segmentsOf(text).join(' ');

export const countWords = (text: string): number =>
  (text.match(/\S+/g) ?? []).flatMap((piece) =>
    isUnspaced(piece) ? segmentsOf(piece).filter((word) => /[\p{L}\p{N}]/u.test(word)) : piece,
  ).length;

/** The pieces between which a line may wrap, each with the space that follows it. */
export const wrapPieces = (text: string): readonly string[] =>
  text.split(/(?<= )/).flatMap((piece) => (isUnspaced(piece) ? segmentsOf(piece) : piece));

/** The whole words that fit in `length` characters, or as much of the first word. */
export function firstWords(text: string, length: number): string {
  let kept = '';
  for (const word of segmentsOf(text).flatMap((segment) => segment.split(/(?=\s)/))) {
    if (kept.length + word.length > length) break;
    kept += word;
  }
  return kept.trimEnd() || [...text].slice(0, length).join('');
}
