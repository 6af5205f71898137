/** A partition line between two rows, for use inside an SVG drawing. */
import type { ReactElement } from 'react';
import { type PartitionLine, partitionLineAlong } from './partition-line.ts';
import { PartitionLines } from './PartitionLines.tsx';

/** In px. A line's length may change at every event, so it is cropped from a cached one, a multiple of this long. */
const SECTION = 200;
const HEIGHT = 16;
const lines: (readonly PartitionLine[] | undefined)[] = [];

interface Props {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

export function RowDivider({ left, right, y }: Props): ReactElement {
  const width = Math.max(1, right - left);
  return (
    <svg className="row-divider" x={left} y={y - HEIGHT / 2} width={width} height={HEIGHT}>
      <g transform="scale(1 .5)">
        <PartitionLines partitionLines={lineOf(Math.ceil(width / SECTION))} />
      </g>
    </svg>
  );
}

const lineOf = (sections: number): readonly PartitionLine[] =>
  (lines[sections] ??= [
    partitionLineAlong(
      [0, sections * SECTION].map((x) => ({ x, y: HEIGHT })),
      'row',
    ),
  ]);
