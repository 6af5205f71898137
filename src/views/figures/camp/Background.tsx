/** The roads between generals, intact or cut. */
import type { ReactElement } from 'react';
import { direction, moved, pathThrough } from '../../shared/drawing/geometry.ts';
import { memoByShape } from '../../shared/drawing/memo.ts';
import type { RoadShape } from './scene.ts';
import { ink } from './ink.ts';

interface Props {
  readonly width: number;
  readonly height: number;
  readonly roads: readonly RoadShape[];
  /** Key of the selected road. */
  readonly selected: string | undefined;
}

/** Offsets of the jagged edges of a cut road, in px. */
const TEETH = [2.5, -2, 3, -1, 2, -3] as const;

/** The gap in a cut road, with an arrow if only one direction is cut. */
function PartitionLine({ road }: { readonly road: RoadShape }): ReactElement {
  const { line } = road;
  const k = Math.floor(line.length / 2);
  const middle = line[k]!;
  const along = direction(line[k - 1] ?? middle, line[k + 1] ?? middle);
  const across = { x: -along.y, y: along.x };
  const edge = (shift: number) =>
    pathThrough(TEETH.map((tooth, i) => moved(moved(middle, across, (i - 2.5) * 4.6), along, shift + tooth)));
  const sign = road.state === 'cut-back' ? -1 : 1;
  const tip = moved(middle, along, -sign * 13);
  const wing = (side: number) => moved(moved(tip, along, -sign * 8), across, side * 5.5);
  const [from, to] = [moved(middle, along, -8), moved(middle, along, 8)];
  return (
    <>
      <path className="camp-gap" d={pathThrough([from, to])} />
      <path {...ink.partitionLine} d={edge(-7)} />
      <path {...ink.partitionLine} d={edge(7)} />
      {road.state !== 'cut' && <path {...ink.partitionLine} d={pathThrough([wing(1), tip, wing(-1)])} />}
    </>
  );
}

function BackgroundView({ width, height, roads, selected }: Props): ReactElement {
  const few = roads.length <= 10;
  return (
    <svg
      className={few ? 'camp-background' : 'camp-background camp-paths'}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
    >
      {roads.map((road) => (
        <g key={road.key} className={road.key === selected ? 'camp-road camp-selected' : 'camp-road'}>
          <path className="camp-track" {...ink.track} d={pathThrough(road.line)} />
          {few && <path {...ink.rut} d={pathThrough(road.line)} />}
          {road.state !== 'open' && <PartitionLine road={road} />}
        </g>
      ))}
    </svg>
  );
}

/** The background; rerenders only when something on it changes. */
export const CampBackground = memoByShape(BackgroundView, 'roads');
