/** Where the dot of a message in flight rests on its arrow while the run is paused. */
import { between } from '../../../shared/drawing/geometry.ts';
import type { SequenceArrow } from './arrows.ts';

/** A label's top left corner and width. */
interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** The side of the button around a tip, in px. */
export const TIP_TARGET = 24;
/** The radius of the dot, in px. */
export const DOT = 4;
/** The fractions of its way at which a tip may rest. */
const STOPS = Array.from({ length: 40 }, (_, i) => 0.16 + i * 0.02);

/** Tells whether the tip is clear of the labels at a fraction of the arrow's way. */
function clearOf(
  { start, end }: SequenceArrow,
  labels: readonly Place[],
  lineHeight: number,
): (part: number) => boolean {
  const margin = DOT + 3;
  return (part) => {
    const { x, y } = between(start, end, part);
    return labels.every(
      (label) =>
        x < label.x - margin ||
        x > label.x + label.width + margin ||
        y < label.y - margin ||
        y > label.y + lineHeight + margin,
    );
  };
}

/** Whether the labels leave some arrow in flight no place to rest. */
export const hidesTip = (
  labels: readonly Place[],
  arrows: readonly SequenceArrow[],
  lineHeight: number,
): boolean =>
  arrows.some((arrow) => arrow.state === 'in flight' && !STOPS.some(clearOf(arrow, labels, lineHeight)));

/** The arrow at time `t`, with its dot moved if a label would hide it. */
export function resting(
  arrow: SequenceArrow,
  t: number,
  labels: readonly Place[],
  lineHeight: number,
): SequenceArrow {
  const { sentAt, endsAt, reach } = arrow;
  const isClear = clearOf(arrow, labels, lineHeight);
  const progress = Math.min(1, Math.max(0, (t - sentAt) / Math.max(endsAt - sentAt, 0.01)));
  const part = reach[0] + (reach[1] - reach[0]) * progress;
  if (isClear(part)) return arrow;
  const [nearest] = STOPS.filter(isClear).sort((a, b) => Math.abs(a - part) - Math.abs(b - part));
  return nearest === undefined ? arrow : { ...arrow, reach: [nearest, nearest] };
}
