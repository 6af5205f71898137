/** The room that the mark of a one-way cut takes. Lengths are in px. */
import type { Footprint } from '../arrows/placement.ts';
import type { Point } from '../drawing/geometry.ts';
import { lengthOf, poseAt } from '../drawing/path.ts';
import type { cutBetween } from './cuts.ts';

/** The side of a box, and how far the arrowhead stands before the break. */
const [SIDE, AHEAD] = [22, 12];

/** Labels keep off the break and its arrowhead, which alone says in which direction `line` is cut. */
export const oneWayCutFootprints = (
  line: readonly Point[],
  cut: ReturnType<typeof cutBetween>,
): readonly Footprint[] =>
  (cut === 'there' ? [0, -AHEAD] : cut === 'back' ? [0, AHEAD] : []).map((by) => ({
    ...poseAt(line, lengthOf(line) / 2 + by).at,
    width: SIDE,
    height: SIDE,
  }));
