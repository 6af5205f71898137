/** Lines up the messages that are held back while a figure plays, which would pile up at their receivers. Lengths are in px. */
import type { Point } from '../drawing/geometry.ts';
import { lengthOf, poseAt } from '../drawing/path.ts';
import { type Footprint, overlaps } from './placement.ts';
import { faceOnLink } from './token-face.ts';
import type { TokenShape } from './token-shape.ts';

/** A token backs away in these steps. */
const STEP = 6;

/**
 * By id, the shift that takes an overdue token back along its path to the first free place, if there is one.
 * Later messages stand in front, so that one that is still on its way finds the end of its path free.
 */
export function queueShifts(
  tokens: readonly TokenShape[],
  time: number,
  em: number,
): ReadonlyMap<number, Point> {
  const taken: Footprint[] = [];
  const shifts = new Map<number, Point>();
  for (const token of tokens.filter(({ lost }) => !lost).sort((a, b) => b.endsAt - a.endsAt || a.id - b.id)) {
    const { width, height } = faceOnLink(token, em);
    const whole = lengthOf(token.path);
    const places = Array.from({ length: token.endsAt < time ? 1 + whole / STEP : 1 }, (_, i) => ({
      ...poseAt(token.path, whole - i * STEP).at,
      width,
      height,
    }));
    const end = places[0]!;
    const place = places.find((one) => !taken.some((other) => overlaps(one, other))) ?? end;
    taken.push(place);
    if (place !== end) shifts.set(token.id, { x: place.x - end.x, y: place.y - end.y });
  }
  return shifts;
}
