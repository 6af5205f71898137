/** SVG paths for the ends of arrows. Lengths are in px. */
import { moved, pathThrough, type Point } from '../drawing/geometry.ts';

export function arrowhead(tip: Point, heading: Point, length: number): string {
  const [back, across] = [moved(tip, heading, -length), { x: -heading.y, y: heading.x }];
  return pathThrough([tip, moved(back, across, length * 0.38), moved(back, across, -length * 0.38)], true);
}

export const cross = ({ x, y }: Point, arm: number): string =>
  `M${(x - arm).toFixed(1)} ${(y - arm).toFixed(1)}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`;
