/** Fits the lines of a card: their wording, and the size of the one that matters. */
import type { CardLine } from '../../../engine/view-model.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';

/** The width of both borders, in px. */
const BORDERS = 5;

/** Abbreviates the lines that are too long. If one still does not fit, only the main line is kept, and may wrap. */
export function fittedLines(lines: readonly CardLine[], width: number): readonly CardLine[] {
  const fitted = lines.flatMap((line) => {
    const text = [line.text, line.short].find(
      (one) => one && textWidth(one, 'mono', 12, -0.04) + BORDERS <= width,
    );
    return text ? [{ ...line, text }] : [];
  });
  const main = lines.filter(({ strong }) => strong);
  return fitted.length === lines.length
    ? fitted
    : main.length > 0
      ? main
      : lines.slice(0, 1).map((line) => ({ ...line, text: line.short ?? line.text }));
}

/** `size` is the font size of an enlarged line, in px. */
export interface SizedLine extends CardLine {
  readonly size?: number;
}

/** In px: the height of the name or an ordinary line, the card's frame, a tally, and the limits of an enlarged font. */
const [LINE, FRAME, TALLY] = [16, 9, 10];
const [SMALLEST, LARGEST] = [15, 40];

/** Gives the strong line the room that the others leave. */
export function sizedLines(
  lines: readonly CardLine[],
  { width, height }: Size,
  hasTally: boolean,
): readonly SizedLine[] {
  const main = lines.find(({ strong }) => strong);
  if (!main) return lines;
  const rows = lines.reduce(
    (sum, line) =>
      sum + (line === main ? 0 : Math.ceil(textWidth(line.text, 'mono', 12, -0.04) / (width - BORDERS))),
    1,
  );
  const high = (height - FRAME - rows * LINE - (hasTally ? TALLY : 0)) / 1.15;
  const wide = (width - 2 * FRAME) / textWidth(main.text, 'mono', 1, -0.04);
  const size = Math.floor(Math.min(LARGEST, high, wide));
  return size < SMALLEST ? lines : lines.map((line) => (line === main ? { ...line, size } : line));
}
