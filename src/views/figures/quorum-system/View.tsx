/** Draws a quorum system that a lesson discusses without simulating it. */
import type { ReactElement } from 'react';
import { plural } from '../../../engine/words.ts';
import './view.css';

/** The side of one server's cell, in SVG units. */
const CELL = 80;
/** In a larger grid, names would be too small to read. */
const MAX_NAMED = 25;

function Server({
  index,
  x,
  y,
  radius,
  isNamed = true,
}: {
  readonly index: number;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly isNamed?: boolean;
}): ReactElement {
  return (
    <>
      <circle data-node={`S${index + 1}`} cx={x} cy={y} r={radius} />
      {isNamed && <text x={x} y={y} fontWeight={650}>{`S${index + 1}`}</text>}
    </>
  );
}

function Weights({ votes }: { readonly votes: readonly number[] }): ReactElement {
  const total = votes.reduce((sum, count) => sum + count);
  return (
    <>
      <svg
        className="quorum-weights"
        viewBox={`0 0 ${votes.length * CELL} 110`}
        role="img"
        aria-label={votes.map((count, i) => `S${i + 1} has ${plural(count, 'vote')}`).join(', ')}
      >
        {votes.map((count, i) => (
          <g key={i}>
            <Server
              index={i}
              x={(i + 0.5) * CELL}
              y={CELL / 2}
              radius={Math.max(18, 37 * Math.sqrt(count / Math.max(...votes)))}
            />
            <text x={(i + 0.5) * CELL} y={CELL + 14}>
              {plural(count, 'vote')}
            </text>
          </g>
        ))}
      </svg>
      <p>{`A quorum holds more than half of the ${total} votes.`}</p>
    </>
  );
}

function Grid({ rows, columns }: { readonly rows: number; readonly columns: number }): ReactElement {
  const [width, height] = [columns * CELL, rows * CELL];
  const band = CELL - 12;
  return (
    <>
      <svg
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={`A grid of ${rows} rows and ${columns} columns, with one row and one column outlined`}
      >
        <rect className="quorum-row" x={6} y={CELL + 6} width={width - 12} height={band} rx={band / 2} />
        <rect
          className="quorum-column"
          x={width - CELL + 6}
          y={6}
          width={band}
          height={height - 12}
          rx={band / 2}
        />
        {Array.from({ length: rows * columns }, (_, i) => (
          <Server
            key={i}
            index={i}
            x={((i % columns) + 0.5) * CELL}
            y={(Math.floor(i / columns) + 0.5) * CELL}
            radius={24}
            isNamed={rows * columns <= MAX_NAMED}
          />
        ))}
      </svg>
      <p>
        <b className="quorum-row">{`A row of ${columns}`}</b> and{' '}
        <b className="quorum-column">{`a column of ${rows}`}</b>
      </p>
    </>
  );
}

/** `system` is `weights:3+1+1` or `grid:3x3`, as validated by the lesson parser. */
export function QuorumSystemView({ system }: { readonly system: string }): ReactElement {
  const numbers = system.match(/\d+/g)!.map(Number);
  return (
    <div className="quorum-system">
      {system.startsWith('grid') ? (
        <Grid rows={numbers[0]!} columns={numbers[1]!} />
      ) : (
        <Weights votes={numbers} />
      )}
    </div>
  );
}
