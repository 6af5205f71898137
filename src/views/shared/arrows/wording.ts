/** What is written on a message. It depends only on the message and the figure, so it never changes in flight. */
import type { MessageDisplay } from '../../../engine/view-model.ts';
import type { Hue } from '../drawing/epoch.ts';
import { USUAL_FONTS } from '../drawing/font-sizes.ts';
import { textWidth } from '../drawing/text-width.ts';
import { type CellShape, cellShapeOf, type CellStyle, widthOfCells } from '../value/cell-shape.ts';

/** Words, followed by cells. */
export interface Wording {
  readonly text: string;
  readonly cells?: readonly CellShape[] | undefined;
  /** The text is a signer's name, in a circle. */
  readonly isSeal?: boolean;
  /** A name above them. */
  readonly title?: string | undefined;
  /** It only stands in for the message's label. */
  readonly isGlyph?: true;
}

export const inWords = ({ text, cells = [] }: Wording): string =>
  [text, ...cells.map((cell) => cell.text)].join(' ').trim();

/** In px. */
export const widthOf = ({ text, cells }: Wording, em = USUAL_FONTS.smallest): number =>
  Math.ceil(text ? textWidth(text, 'sans-measured', em) + 11 : 0) + (cells ? widthOfCells(cells) : 0);

/** By this factor a word may exceed its room. A sign or a value always stays. */
const OVERHANG = 1.7;

/** The first wording that is at most `room` px wide, or else the narrowest. In a crowd, a word gives way to a dot. */
export function fitting(wordings: readonly Wording[], room: number): Wording {
  const found = wordings.find((wording) => widthOf(wording) <= room);
  if (found) return found;
  const narrowest = wordings.reduce((a, b) => (widthOf(a) < widthOf(b) ? a : b));
  return /\p{L}{4}/u.test(narrowest.text) && widthOf(narrowest) > OVERHANG * room ? { text: '' } : narrowest;
}

/** From the fullest to the shortest. The value is the last thing to go. `hue` is that of the message. */
export function wordingsOf(display: MessageDisplay, hue: Hue, style: CellStyle): readonly Wording[] {
  const { label, face, glyph, shape, value, cells = [] } = display;
  if (cells.length === 0)
    return [
      { text: face ?? label },
      ...(value ? [{ text: value.text }] : []),
      { text: glyph, isGlyph: true },
    ];
  const shapes = cells.slice(-3).map((cell) => ({
    ...cellShapeOf(cell, style),
    ...((cell.hue ?? cell.epoch) === undefined && { hue }),
  }));
  const wordings = [3, 2, 1].flatMap((count) =>
    [face ?? '', shape === 'success' ? '✓' : ''].map((words) => ({
      text: `${words} ${cells.length > count ? '…' : ''}`.trim(),
      cells: shapes.slice(-count),
    })),
  );
  return [...wordings, { text: '', cells: shapes.slice(-1) }];
}
