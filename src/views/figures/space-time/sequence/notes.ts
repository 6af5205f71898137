/** Finds room for words on a lifeline. Lengths are in px. */
import { crosses } from '../../../shared/arrows/label-on-path.ts';
import { type Footprint, overlaps } from '../../../shared/arrows/placement.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import { labelWidth, twoLines } from './fit-text.ts';
import type { SequenceFrame } from './frame.ts';
import type { Lifeline, SequenceScene } from './scene.ts';

/** Around a label's text. */
export const PADDING = 4;
/** The distance kept from arrows, and between the places that are tried. */
const [CLEARANCE, PITCH] = [4, 4];

export const labelSize = (lines: readonly string[], { fontSize, lineHeight }: SequenceFrame): Size => ({
  width: Math.max(...lines.map((line) => labelWidth(line, fontSize))) + 2 * PADDING + 2,
  height: lines.length * lineHeight + 2,
});

/** The first place in a stretch of a lifeline that covers nothing but faint arrows. */
export function clearPlace(
  { arrows }: SequenceScene,
  { from, to, y }: { readonly from: number; readonly to: number; readonly y: number },
  { width, height }: Size,
  taken: readonly Footprint[],
): Footprint | undefined {
  const avoided = arrows.filter(({ emphasis, state }) => emphasis !== 'earlier' || state === 'in flight');
  for (let left = Math.ceil(Math.max(0, from)) + CLEARANCE; left + width <= to; left += PITCH) {
    const box = { x: left + width / 2, y, width, height };
    const around = { ...box, width: width + 2 * CLEARANCE, height: height + 2 * CLEARANCE };
    if (
      !taken.some((one) => overlaps(box, one)) &&
      !avoided.some(({ start, end }) => crosses(around, [start, end]))
    )
      return box;
  }
  return undefined;
}

/** A note describes the present, so it follows its node's last event, on one line or two. Undefined without room. */
export function noteAfterEvents(
  scene: SequenceScene,
  { y, note = '', yieldsToNote }: Lifeline,
  taken: readonly Footprint[],
): (Footprint & { readonly text: string }) | undefined {
  const { frame, arrows, marks } = scene;
  const events = [
    ...marks,
    ...arrows.flatMap(({ start, end, state }) => (state === 'in flight' ? [start] : [start, end])),
  ];
  const from = Math.max(0, ...events.filter((event) => event.y === y).map(({ x }) => x));
  const wrapped = [0.55, 0.65, 0.8]
    .map((share) => twoLines(note, share * labelWidth(note, frame.fontSize), frame.fontSize))
    .find((lines) => lines.join(' ') === note);
  const shapes = wrapped && labelSize(wrapped, frame).height <= frame.gap ? [[note], wrapped] : [[note]];
  for (const edge of yieldsToNote ? [frame.right, frame.width] : [frame.right])
    for (const lines of shapes) {
      const box = clearPlace(scene, { from, to: edge - frame.left, y }, labelSize(lines, frame), taken);
      if (box) return { ...box, text: lines.join('\n') };
    }
  return undefined;
}
