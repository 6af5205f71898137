/** A lesson's logs or messages as plain SVG, bold enough for a thumbnail. The views are HTML, which only a browser can draw. */
import type { ReactElement } from 'react';
import { NO_MARKS } from '../../views/shared/subject/marks.ts';
import { type CellShape, cellIn } from '../../views/shared/value/cell-shape.ts';
import { type LogSource, readLogs } from '../../views/shared/value/entries.ts';
import { batchesOf } from '../../views/figures/space-time/sequence/paths.ts';
import { type SequenceDisplay, sequenceDisplay } from '../../views/figures/space-time/sequence/display.ts';
import { spansOf } from '../../app/stop/stop-marks.ts';
import type { PlayedLesson } from './played-lesson.ts';

export const PICTURE = { width: 660, height: 550 };

const COLUMNS = 8;
/** Where the cells start, and the margin, in px. */
const [NAMES, EDGE] = [96, 28];

interface LogsDisplay {
  readonly rows: readonly { readonly id: string; readonly cells: readonly (CellShape | undefined)[] }[];
}

/** The first entries that some log still has. */
function logsDisplay(source: LogSource): LogsDisplay {
  const { logs, entriesAt } = readLogs(source, NO_MARKS);
  const floor = Math.min(...[...logs.values()].map(({ first }) => first));
  const style = { fontSize: 30, firstEpoch: source.viewModel.firstEpoch };
  return {
    rows: [...logs.keys()].map((id) => ({
      id,
      cells: Array.from({ length: COLUMNS }, (_, i) => {
        const [entry] = entriesAt(id, floor + i);
        return entry && cellIn(entry, { width: NAMES, height: NAMES }, style);
      }),
    })),
  };
}

function Logs({ rows }: LogsDisplay): ReactElement {
  const columns = Math.max(4, ...rows.map(({ cells }) => cells.findLastIndex(Boolean) + 1));
  const pitch = Math.min(96, (PICTURE.height - 2 * EDGE) / rows.length);
  const width = Math.min(96, (PICTURE.width - NAMES - EDGE) / columns);
  const top = (PICTURE.height - pitch * rows.length) / 2;
  return (
    <g fontSize={Math.min(30, pitch / 2)} textAnchor="middle">
      {rows.map(({ id, cells }, row) => (
        <g key={id} transform={`translate(0 ${top + (row + 0.5) * pitch})`}>
          <text x={NAMES / 2} dy="0.36em" fill="var(--ink)">
            {id}
          </text>
          {cells.map(
            (cell, i) =>
              cell && (
                <g key={i} transform={`translate(${NAMES + i * width} 0)`}>
                  <rect
                    y={-0.38 * pitch}
                    width={width - 8}
                    height={0.76 * pitch}
                    rx={8}
                    fill={cell.hue.tint}
                    stroke={cell.hue.ink}
                    strokeWidth={2}
                  />
                  <text x={width / 2 - 4} dy="0.36em" fill={cell.hue.ink}>
                    {cell.corner || cell.text.slice(0, 3)}
                  </text>
                </g>
              ),
          )}
        </g>
      ))}
    </g>
  );
}

/** The diagram is laid out smaller and magnified. The column for what the nodes hold falls outside the picture. */
const ZOOM = 1.45;
const SEQUENCE = { width: 545, height: (PICTURE.height - EDGE) / ZOOM };

function Sequence({ frame, lifelines, bands, arrows, intervals }: SequenceDisplay): ReactElement {
  const width = frame.right - frame.left;
  return (
    <g transform={`translate(8 ${EDGE / 2}) scale(${ZOOM})`} fontSize={frame.fontSize}>
      {lifelines.map(({ id, y, token: { up, mark } }) => (
        <text
          key={id}
          x={frame.left - 10}
          y={y + 6}
          fontSize={Math.min(17, frame.gap)}
          textAnchor="end"
          fill={up && mark !== 'mask' ? 'var(--ink)' : 'var(--bad)'}
        >
          {id}
        </text>
      ))}
      <svg x={frame.left} width={width} height={SEQUENCE.height}>
        {bands.map(({ key, x, width: room, lines, isShaded }) => (
          <g key={key} textAnchor="middle" fill="var(--mute)">
            {isShaded && (
              <rect
                x={x}
                y={frame.top}
                width={room}
                height={frame.bottom - frame.top}
                rx={4}
                fill="var(--bg)"
              />
            )}
            {lines.map((line, i) => (
              <text key={i} x={x + room / 2} y={frame.header - 6 - (lines.length - 1 - i) * frame.lineHeight}>
                {line.replace('♥', '')}
              </text>
            ))}
          </g>
        ))}
        <path d={frame.ys.map((y) => `M0 ${y}H${width}`).join('')} stroke="var(--line-strong)" />
        {intervals
          .filter(({ kind }) => kind === 'down')
          .map(({ left, right, top }, i) => (
            <path
              key={i}
              d={`M${left} ${top}H${right}`}
              stroke="var(--bad)"
              strokeWidth={3}
              strokeDasharray="3 5"
            />
          ))}
        {batchesOf(
          arrows.map((arrow) => ({
            ...arrow,
            emphasis: 'plain',
            state: arrow.state === 'in flight' ? 'delivered' : arrow.state,
          })),
          1.1,
        ).map(({ key, ink, width: stroke, lines, heads, lost }) => (
          <g key={key} strokeWidth={stroke} strokeLinecap="round">
            <path d={lines} fill="none" stroke={ink} />
            <path d={heads} fill={ink} />
            <path d={lost} stroke="var(--bad)" />
          </g>
        ))}
      </svg>
    </g>
  );
}

/** More arrows than this make a thumbnail no better. */
const ENOUGH_ARROWS = 12;

export function PreviewPicture({ lesson, runs, stops, keyStop }: PlayedLesson): ReactElement {
  const { protocol, branch } = runs[0]!;
  const { viewModel } = protocol;
  const onLogs = stops.filter(({ step }) => lesson.steps[step]!.focus === 'logs');
  if (onLogs.length > stops.length / 2) {
    // The moment at which the logs differ most is the lesson's problem.
    const variety = ({ rows }: LogsDisplay): number =>
      new Set(
        rows.flatMap(({ cells }) => [
          cells.filter(Boolean).length,
          ...cells.map((cell, i) => cell && `${i} ${cell.corner}`),
        ]),
      ).size;
    const displays = onLogs.map(({ to }) =>
      logsDisplay({ moment: branch.moments[to]!, facts: protocol.facts, viewModel }),
    );
    return (
      <Logs {...displays.reduce((best, display) => (variety(display) > variety(best) ? display : best))} />
    );
  }
  const ends = [keyStop, ...stops.filter((stop, i) => stops[i + 1]?.step !== stop.step)];
  const displays = ends.map((stop) =>
    sequenceDisplay({ protocol, branch, index: stop.to, size: SEQUENCE, step: spansOf(stop, stops).step! }),
  );
  const richness = ({ arrows }: SequenceDisplay): number =>
    Math.min(ENOUGH_ARROWS, arrows.filter(({ start }) => start.x >= 0).length);
  return (
    <Sequence
      {...displays.reduce((best, display) => (richness(display) > richness(best) ? display : best))}
    />
  );
}
