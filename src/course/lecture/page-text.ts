/** Joins the pieces of text on a PDF page into lines, and finds the page's title. */
import type { DeckPage } from './pages.ts';
import { firstWords } from '../../engine/segments.ts';

export interface TextPiece {
  readonly text: string;
  /** Of its baseline, as a fraction of the page's height from the top. */
  readonly y: number;
  /** Its font size in the same unit. */
  readonly size: number;
  readonly endsLine: boolean;
}

/** Longer text is cut, which bounds what is stored and compared. */
const MAX_TEXT = 4000;
const MAX_TITLE = 100;

/** Bullets come as private-use characters of symbol fonts, and TeX writes ligatures and separate accents. */
const cleaned = (text: string): string =>
  text
    .replace(/([´`¨ˆ˜])(\p{L})/gu, (_, accent: string, letter: string) =>
      letter.replace('ı', 'i').concat('\u0301\u0300\u0308\u0302\u0303'['´`¨ˆ˜'.indexOf(accent)]!),
    )
    .normalize('NFKC')
    .replace(/[\p{Co}\p{Cc}\s]+/gu, ' ')
    .replace(/^[\s•▶►▪■◦●–]+/, '')
    .trim();

export function pageText(pieces: readonly TextPiece[]): Pick<DeckPage, 'title' | 'text'> {
  const joined: TextPiece[] = [];
  for (const piece of pieces) {
    const last = joined.at(-1);
    const isInk = piece.text.trim() !== '';
    if (
      !last ||
      last.endsLine ||
      (isInk && Math.abs(piece.y - last.y) > 0.7 * Math.max(last.size, piece.size))
    )
      joined.push(piece);
    else
      joined[joined.length - 1] = {
        ...(last.text.trim() === '' ? piece : last),
        text: last.text + piece.text,
        endsLine: piece.endsLine,
      };
  }
  const lines = joined
    .map((line) => ({ ...line, text: cleaned(line.text) }))
    .filter(({ text }) => text !== '');
  const worded = lines.filter(({ text }) => /\p{L}{2}/u.test(text));
  // A label in a diagram can be the largest text, so the top of the page is favored.
  const prominence = ({ size, y }: TextPiece): number => size * (y < 0.25 ? 1.3 : 1);
  const [first] = worded.toSorted((a, b) => Number((prominence(b) - prominence(a)).toFixed(3)) || a.y - b.y);
  const title = worded
    .filter(
      ({ size, y }) =>
        first && Math.abs(size - first.size) < 0.001 && y >= first.y && y - first.y < 1.5 * size,
    )
    .map(({ text }) => text)
    .join(' ');
  return {
    title: title.length > MAX_TITLE ? `${firstWords(title, MAX_TITLE - 1)} …` : title,
    text: lines
      .map(({ text }) => text)
      .join('\n')
      .slice(0, MAX_TEXT),
  };
}
