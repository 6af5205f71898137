/** Fits the diagram's labels into a width. */
import { textWidth } from '../../../shared/drawing/text-width.ts';

/** In whole px. */
export const labelWidth = (text: string, fontSize: number): number =>
  Math.ceil(textWidth(text, 'sans-measured', fontSize));

/** The text, or as much of its beginning as fits with an ellipsis. */
export function clipped(text: string, width: number, fontSize: number): string {
  if (labelWidth(text, fontSize) <= width) return text;
  let [kept, room] = ['', width / fontSize - 1];
  for (const character of text) {
    room -= textWidth(character, 'sans-measured', 1);
    if (room < 0) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
}

/** The parts of a text between which a line may break. */
export const piecesOf = (text: string): readonly string[] => text.split(/(?<=[ -])|(?<=[a-z])(?=[A-Z])/);

/** Breaks a text that is too wide into two lines, if it has a place to break. */
export function twoLines(text: string, width: number, fontSize: number): readonly string[] {
  const pieces = piecesOf(text);
  const head = (count: number): string => pieces.slice(0, count).join('').trim();
  const at = Math.max(
    1,
    pieces.findLastIndex((_, i) => labelWidth(head(i), fontSize) <= width),
  );
  return [head(at), pieces.slice(at).join('')].filter(Boolean).map((line) => clipped(line, width, fontSize));
}

/** Like `clipped`, but a count or a compound name gets a whole short form: `2/3 votes`, `2 of 3`, `PrepOK`, `SVC`. */
export function abbreviated(text: string, width: number, fontSize: number): string {
  const count = /^\d+ of \d+/.exec(text)?.[0];
  const pieces = /^[A-Z][a-z]+[A-Z]\w*$/.test(text) ? piecesOf(text) : undefined;
  const forms = [
    text,
    ...(count ? [text.replace(' of ', '/'), count] : []),
    ...(pieces
      ? [
          pieces.map((piece) => (piece.length > 6 ? piece.slice(0, 4) : piece)).join(''),
          text.replace(/(?<=[A-Z][a-z])[a-z]+$/, '.'),
          text.replaceAll(/[a-z]/g, ''),
        ]
      : []),
  ];
  return forms.find((form) => labelWidth(form, fontSize) <= width) ?? clipped(text, width, fontSize);
}

/** Like `abbreviated`, but a word ends before one of its vowels, with a period: `Prom.`, `pre-prep.` What follows a colon is left out. */
export function abbreviatedTitle(title: string, width: number, fontSize: number): string {
  const short = abbreviated(title, width, fontSize);
  if (!short.endsWith('…')) return short;
  if (title.includes(': ')) return abbreviatedTitle(title.split(': ')[0]!, width, fontSize);
  const forms = [...title.matchAll(/(?<=[a-z][^aeiou\W])[aeiou](?=..)/gi)].map(
    ({ index }) => `${title.slice(0, index)}.`,
  );
  return forms.findLast((form) => labelWidth(form, fontSize) <= width) ?? short;
}
