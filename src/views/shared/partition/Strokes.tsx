/** Pointer input on any figure: dragging creates a partition, and a click on the background is passed on. */
import type { ReactElement, RefObject } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import type { Point } from '../drawing/geometry.ts';
import { useStableCallback } from '../drawing/memo.ts';
import type { NetworkProps } from '../input/network-input.ts';
import { groupsBeside, type Stroke, useStroke } from './drawing.ts';
import { nodePlacesIn } from './node-places.ts';
import './partition.css';

interface Props extends Pick<NetworkProps, 'onPartition'> {
  readonly root: RefObject<HTMLElement | null>;
  readonly onPress?: (at: Point) => void;
  /** The groups that a drag separates. By default they lie on either side of its line, extended in both directions. */
  readonly split?: (stroke: Stroke) => readonly (readonly NodeId[])[] | undefined;
}

/** Draws the line during a drag. */
export function Strokes({ root, onPartition, onPress, split }: Props): ReactElement | null {
  const press = useStableCallback((at: Point) => onPress?.(at));
  const tearAlong = useStableCallback(([a, b]: Stroke) => {
    const groups = split ? split([a, b]) : groupsBeside(a, b, { places: nodePlacesIn(root.current!) });
    if (groups?.every((group) => group.length > 0)) onPartition?.(groups);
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
