/** Divides the container among the names, the titles, the lifelines and what the nodes hold. Lengths are in px. */
import type { Size } from '../../size.ts';

export interface SequenceFrame {
  readonly fontSize: number;
  readonly lineHeight: number;
  /** The ends of the lifelines. */
  readonly left: number;
  readonly right: number;
  /** The top of the titles, the line below them, and the bottom of the bands. */
  readonly top: number;
  readonly header: number;
  readonly bottom: number;
  /** The distance between lifelines. */
  readonly gap: number;
  /** The y of each lifeline, from the top. */
  readonly ys: readonly number[];
  readonly width: number;
}

/** The average width of a character, as a fraction of the font size. */
const [LOWER, UPPER, NARROW] = [0.58, 0.7, 0.32];

/** An estimate that errs on the wide side. The boxes that it sizes clip their text. */
export function textWidth(text: string, fontSize: number): number {
  let width = 0;
  for (const letter of text)
    width += /[ ·.,:ijl]/.test(letter)
      ? NARROW
      : /[a-ln-vx-z-]/.test(letter)
        ? LOWER
        : /[\dA-LN-VX-Z=?]/.test(letter)
          ? UPPER
          : 1;
  return Math.ceil(width * fontSize);
}

const MAX_GAP = 104;
/** The margin at the container's sides. */
export const EDGE = 4;
/** The room for a crown or a dagger before a name. */
export const BADGE = 22;

const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));

export function sequenceFrame({ width, height }: Size, names: readonly string[]): SequenceFrame {
  const rows = names.length;
  const fontSize = Math.round(clamp(Math.min(width / 56, height / (rows + 1) / 3.4), 13, 16));
  const lineHeight = fontSize + 3;
  // Titles get a second line unless the lifelines need the room.
  const titles = (height / (rows + 2) >= 1.4 * lineHeight ? 2 : 1) * lineHeight + 4;
  const gap = clamp((height - titles) / (rows + 0.2), 1, MAX_GAP);
  const top = Math.max(0, Math.round((height - titles - gap * (rows + 0.2)) / 2));
  const header = top + titles;
  const longest = Math.max(...names.map((name) => textWidth(name, fontSize + 1)));
  return {
    fontSize,
    lineHeight,
    left: Math.min(EDGE + BADGE + longest + 8, Math.round(width / 4)),
    right: width - Math.round(clamp(width * 0.2, 72, 176)),
    top,
    header,
    bottom: header + gap * (rows + 0.2),
    gap,
    ys: names.map((_, row) => Math.round(header + gap * (row + 0.65))),
    width,
  };
}
