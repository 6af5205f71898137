/** Positions overlays next to an anchor and inside the viewport. Lengths are in CSS px. */
import { clamp } from './clamp.ts';

/** A rectangle in the window, as `getBoundingClientRect` gives it. */
export interface Rect {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Width and height. */
export interface Extent {
  readonly width: number;
  readonly height: number;
}

/** The distance from the anchor, and from the edge of the window. */
export const GAP = 10;
export const EDGE = 8;

/** Right of the anchor if there is room, else left of it, else below, else above; never outside the window. */
export function placeBeside(
  anchor: Rect,
  box: Extent,
  room: Extent,
): { readonly left: number; readonly top: number } {
  const lastLeft = room.width - box.width - EDGE;
  const lastTop = room.height - box.height - EDGE;
  const middle = clamp((anchor.top + anchor.bottom - box.height) / 2, EDGE, lastTop);
  if (anchor.right + GAP <= lastLeft) return { left: anchor.right + GAP, top: middle };
  if (anchor.left - GAP - box.width >= EDGE) return { left: anchor.left - GAP - box.width, top: middle };
  return placeUnder(anchor, box, room);
}

/** Below the anchor, centered, if there is room, else above it; never outside the window. */
export function placeUnder(
  anchor: Rect,
  box: Extent,
  room: Extent,
): { readonly left: number; readonly top: number } {
  const lastTop = room.height - box.height - EDGE;
  const left = clamp((anchor.left + anchor.right - box.width) / 2, EDGE, room.width - box.width - EDGE);
  const below = anchor.bottom + GAP;
  return { left, top: clamp(below <= lastTop ? below : anchor.top - GAP - box.height, EDGE, lastTop) };
}
