/** A value that moves in a straight line while its message is in flight. */
import { type ReactElement, useMemo, useRef } from 'react';
import type { Message } from '../../../engine/world.ts';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { keyframesAlong } from '../arrows/MessageToken.tsx';
import type { Point } from '../drawing/geometry.ts';
import { useVirtualAnimation } from '../motion/motion.ts';
import type { CellShape } from './cell-shape.ts';
import { Cell } from './Cell.tsx';

interface Props {
  readonly cell: CellShape;
  readonly message: Pick<Message, 'sentAt' | 'endsAt'>;
  readonly from: Point;
  readonly to: Point;
  readonly playhead: Playhead;
}

export function TravelingCell({ cell, message, from, to, playhead }: Props): ReactElement {
  const ref = useRef<HTMLSpanElement>(null);
  const way = JSON.stringify([from, to]);
  const keyframes = useMemo(() => keyframesAlong(JSON.parse(way) as Point[], false), [way]);
  useVirtualAnimation(ref, keyframes, message.sentAt, message.endsAt, playhead);
  return <Cell ref={ref} cell={cell} data-traveling aria-hidden="true" />;
}
