/** A value as a cell, for messages and for the logs at their servers. Lengths are in px. */
import type { ValueCell } from '../../../engine/view-model.ts';
import { type Hue, hueOfCell } from '../drawing/epoch.ts';
import type { Size } from '../drawing/size.ts';
import { textWidth } from '../drawing/text-width.ts';

export interface CellShape extends Size {
  readonly text: string;
  /** The epoch or the finder; empty for a value that is in no log yet. */
  readonly corner: string;
  readonly hue: Hue;
  readonly fontSize: number;
}

/** How a figure draws its cells. */
export interface CellStyle {
  readonly fontSize: number;
  /** A wider cell is cut short. */
  readonly room: number;
  readonly firstEpoch?: number | undefined;
}

export const CELL_GAP = 2;
export const cellHeight = (fontSize: number): number => 2 * fontSize - 4;

export function cellShapeOf(cell: ValueCell, { fontSize, room, firstEpoch = 1 }: CellStyle): CellShape {
  const { epoch = -1, finder } = cell;
  const corner = finder ?? (epoch < firstEpoch ? '' : String(epoch));
  const widthOf = (text: string): number =>
    Math.ceil(textWidth(corner + text, 'mono', fontSize, -0.03)) + (corner ? 11 : 9);
  // No character is narrower than 4 px, which bounds the work for a long command.
  const kept = [...cell.text].slice(0, room / 4);
  let { text } = cell;
  while (widthOf(text) > room && kept.length > 3) {
    kept.pop();
    text = `${kept.join('')}…`;
  }
  return {
    text,
    corner,
    fontSize,
    hue: hueOfCell(cell, firstEpoch),
    width: widthOf(text),
    height: cellHeight(fontSize),
  };
}

export const widthOfCells = (cells: readonly CellShape[]): number =>
  cells.reduce((sum, { width }) => sum + width + CELL_GAP, -CELL_GAP);
