/** Chooses the wording that fits on a narrow card. */
import type { CardLine } from '../../engine/view-model.ts';
import { textWidth } from '../text-width.ts';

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
  return fitted.length === lines.length ? fitted : main.length > 0 ? main : lines.slice(0, 1);
}
