/** Estimates the width of text without a document, so that scenes stay pure. */

/** The widths of characters in the semibold sans-serif face, as fractions of the font size, rounded up. */
const WIDTHS: readonly (readonly [characters: string, width: number])[] = [
  [' Iijl', 0.27],
  ["!',.:;·", 0.33],
  ['()[]t|/fr', 0.39],
  ['1{}-_', 0.46],
  ['–*?s7JLackxz', 0.57],
  ['5EFehnouvy', 0.6],
  ['#23689bdgpq', 0.63],
  ['$&+04<=>BPRSTZ~×', 0.66],
  ['KADVXYCGHNU', 0.74],
  ['OQw✓✕', 0.84],
];
const widths = new Map(WIDTHS.flatMap(([characters, width]) => [...characters].map((one) => [one, width])));

/** In px. */
export function textWidth(text: string, fontSize: number): number {
  let width = 0;
  for (const character of text) width += widths.get(character) ?? 1;
  return Math.ceil(width * fontSize);
}

/** The text, or as much of its beginning as fits with an ellipsis. */
export function clipped(text: string, width: number, fontSize: number): string {
  if (textWidth(text, fontSize) <= width) return text;
  let [kept, room] = ['', width / fontSize - 1];
  for (const character of text) {
    room -= widths.get(character) ?? 1;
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
    pieces.findLastIndex((_, i) => textWidth(head(i), fontSize) <= width),
  );
  return [head(at), pieces.slice(at).join('')].filter(Boolean).map((line) => clipped(line, width, fontSize));
}
