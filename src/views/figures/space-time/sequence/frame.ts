/** Divides the container among the names, the titles, the lifelines and what the nodes hold. Lengths are in px. */
import type { Size } from '../../../shared/drawing/size.ts';
import { tokenBox } from '../../../shared/node/token.ts';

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

export const MAX_GAP = 104;
/** In less, the arrows need the room. */
const NARROWEST_WITH_HOLDINGS = 300;
/** The margin at the container's sides. */
export const EDGE = 4;
/** The room between a node and its lifeline. */
export const NODE_GAP = 3;

const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));

export function sequenceFrame(
  { width, height }: Size,
  names: readonly string[],
  hasHoldings = true,
): SequenceFrame {
  const rows = names.length;
  const fontSize = Math.round(clamp(Math.min(width / 56, height / (rows + 1) / 3.4), 13, 16));
  const lineHeight = fontSize + 3;
  // Titles get a second line unless the lifelines need the room.
  const titles = (height / (rows + 2) >= 1.4 * lineHeight ? 2 : 1) * lineHeight + 4;
  // The outer lifelines have lanes for labels on both sides too.
  const lane = lineHeight / 2;
  const gap = clamp((height - titles - 2 * lane) / rows, 1, MAX_GAP);
  const top = Math.max(0, Math.round((height - titles - 2 * lane - gap * rows) / 2));
  const header = top + titles;
  const boxes = names.map((name) => tokenBox(name, gap));
  const widest = Math.max(...boxes.map((box) => box.width + Math.max(EDGE, box.indent)));
  return {
    fontSize,
    lineHeight,
    left: Math.min(EDGE + widest + NODE_GAP, Math.round(width / 3)),
    right:
      width -
      (!hasHoldings || width < NARROWEST_WITH_HOLDINGS ? EDGE : Math.round(clamp(width * 0.21, 90, 180))),
    top,
    header,
    bottom: header + 2 * lane + gap * rows,
    gap,
    ys: names.map((_, row) => Math.round(header + lane + gap * (row + 0.5))),
    width,
  };
}
