/** The gap in a cut link, with an arrow if only one direction is cut. For use inside an SVG drawing. */
import type { ReactElement } from 'react';
import { moved, pathThrough, type Point } from '../drawing/geometry.ts';
import { lengthOf, poseAt } from '../drawing/path.ts';
import type { cutBetween } from './cuts.ts';

interface Props {
  readonly line: readonly Point[];
  readonly cut: ReturnType<typeof cutBetween>;
}

/** Offsets of the jagged edges, in px. */
const TEETH = [2.5, -2, 3, -1, 2, -3] as const;

export function LinkGap({ line, cut }: Props): ReactElement | null {
  if (cut === 'none') return null;
  const { at: middle, heading: along } = poseAt(line, lengthOf(line) / 2);
  const across = { x: -along.y, y: along.x };
  const edge = (shift: number): string =>
    pathThrough(TEETH.map((tooth, i) => moved(moved(middle, across, (i - 2.5) * 4.6), along, shift + tooth)));
  const sign = cut === 'back' ? -1 : 1;
  const tip = moved(middle, along, -sign * 13);
  const wing = (side: number): Point => moved(moved(tip, along, -sign * 8), across, side * 5.5);
  const arrow = cut === 'both' ? '' : pathThrough([wing(1), tip, wing(-1)]);
  return (
    <g data-cut={cut} fill="none">
      <path
        stroke="var(--bg)"
        strokeWidth={26}
        strokeLinecap="butt"
        d={pathThrough([moved(middle, along, -8), moved(middle, along, 8)])}
      />
      <path stroke="var(--bad)" strokeWidth={1.9} d={edge(-7) + edge(7) + arrow} />
    </g>
  );
}
