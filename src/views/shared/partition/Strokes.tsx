/** Pointer input on any figure: dragging creates a partition, and a click on the background is passed on. */
import type { ReactElement, RefObject } from 'react';
import type { Point } from '../drawing/geometry.ts';
import { useStableCallback } from '../drawing/memo.ts';
import type { NetworkProps } from '../input/network-input.ts';
import { groupsBeside, type Stroke, useStroke } from './drawing.ts';
import { nodePlacesIn } from './node-places.ts';
import './partition.css';

interface Props extends Pick<NetworkProps, 'onPartition'> {
  readonly root: RefObject<HTMLElement | null>;
  readonly onPress?: (at: Point) => void;
}

/** Draws the line during a drag. The nodes are split by that line, extended in both directions. */
export function Strokes({ root, onPartition, onPress }: Props): ReactElement | null {
  const press = useStableCallback((at: Point) => onPress?.(at));
  const tearAlong = useStableCallback(([a, b]: Stroke) => {
    const groups = groupsBeside(a, b, { places: nodePlacesIn(root.current!) });
    if (groups.every((group) => group.length > 0)) onPartition?.(groups);
  });
  const stroke = useStroke(root, onPartition && tearAlong, press);
  if (!stroke) return null;
  const [from, to] = stroke;
  return (
    <svg className="partition-layer partition-stroke" aria-hidden="true">
      <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
    </svg>
  );
}
