/** Positions an overlay right beside its anchor, on the side where it hides least. Lengths are in CSS px. */
import { clamp } from './clamp.ts';
import { EDGE, type Extent, GAP, type Rect } from './placing.ts';

const overlap = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));

/** Covering the anchor is this many times worse than covering an obstacle. */
const ANCHOR_WEIGHT = 100;

/** Never outside the window. Of equally good places, it takes the first: right, left, below, above. */
export function placeClear(
  anchor: Rect,
  box: Extent,
  room: Extent,
  obstacles: readonly Rect[],
): Pick<Rect, 'left' | 'top'> {
  const across = [anchor.right + GAP, anchor.left - GAP - box.width];
  const along = [anchor.bottom + GAP, anchor.top - GAP - box.height];
  const tops = [anchor.top - GAP, anchor.bottom + GAP - box.height];
  const middle = (anchor.left + anchor.right - box.width) / 2;
  const places = [
    ...tops.flatMap((top) => across.map((left) => ({ left, top }))),
    ...along.map((top) => ({ left: middle, top })),
  ].map(({ left, top }) => ({
    left: clamp(left, EDGE, room.width - box.width - EDGE),
    top: clamp(top, EDGE, room.height - box.height - EDGE),
  }));
  const costOf = ({ left, top }: (typeof places)[number]): number => {
    const rect = { left, top, right: left + box.width, bottom: top + box.height };
    return obstacles.reduce((sum, one) => sum + overlap(rect, one), ANCHOR_WEIGHT * overlap(rect, anchor));
  };
  return places.reduce((best, place) => (costOf(place) < costOf(best) ? place : best));
}
