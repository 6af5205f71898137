/** The room that a paused picture's messages must leave to its nodes and their marks. Lengths are in px. */
import type { PartFootprints } from '../../../shared/arrows/arrangement.ts';
import type { Footprint } from '../../../shared/arrows/placement.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import type { NodeShape } from '../node-shape.ts';
import type { LogsDisplay } from './display.ts';

/** A tag hangs below a node, and in a low row the crown stands before it. */
function marksOf(
  { id, at: { x, y }, radius, mark, isLow, fault, tag }: NodeShape,
  tags: Marks['tags'],
): readonly Footprint[] {
  const text = fault ?? tags?.[id] ?? tag;
  return [
    ...(text ? [{ x, y: y + radius + 4, width: textWidth(text, 'sans-measured', 13) + 10, height: 16 }] : []),
    ...(isLow && mark === 'crown' ? [{ x: x - Math.max(13, radius) - 9, y, width: 18, height: 18 }] : []),
  ];
}

export const footprintsOf = (
  { layout, captions, nodes }: LogsDisplay,
  tags: Marks['tags'],
): PartFootprints => ({
  frame: { width: layout.widths.arcs[1], height: layout.height },
  nodes: [...layout.places.values()].map(({ at, radius }) => ({
    ...at,
    width: 2 * Math.max(13, radius),
    height: 2 * radius,
  })),
  texts: [...captions, ...nodes.flatMap((node) => marksOf(node, tags))],
  cuts: layout.partitionYs.map((y) => ({ x: layout.width / 2, y, width: layout.width, height: 8 })),
  movable: [],
});
