/** Partition lines, for use inside an SVG drawing. */
import type { ReactElement } from 'react';
import type { PartitionLine } from './partition-line.ts';
import './partition.css';

export function PartitionLines({
  partitionLines,
}: {
  readonly partitionLines: readonly PartitionLine[];
}): ReactElement {
  return (
    <>
      {partitionLines.map((partitionLine) => (
        <g key={partitionLine.key} className="partition-line">
          <path className="partition-line-fiber" d={partitionLine.fiber} fillRule="evenodd" />
          <path className="partition-line-hole" d={partitionLine.hole} fillRule="evenodd" />
        </g>
      ))}
    </>
  );
}
