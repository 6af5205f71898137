/** Draws what stands still between events: bands, intervals, bars, arrows and marks. */
import type { ReactElement } from 'react';
import { between } from '../../../shared/drawing/geometry.ts';
import { RowDivider } from '../../../shared/partition/RowDivider.tsx';
import type { SequenceArrow } from './arrows.ts';
import { batchesOf } from './paths.ts';
import type { LifelineInterval, SequenceDisplay } from './display.ts';
import { MARK_SYMBOLS, NOTE_SYMBOLS } from '../../../shared/drawing/Symbols.tsx';

interface Props {
  readonly display: SequenceDisplay;
  /** The factor for the width of strokes. */
  readonly weight: number;
  /** The arrow that the user points at. */
  readonly pointed: SequenceArrow | undefined;
}

/** Where along an arrow its first note is, and the distance to the next, in px. */
const [NOTE_AT, NOTE_SPACING] = [0.24, 16];
/** The distance between the marks of cut links, in px. */
const LINK_SPACING = 10;

function Interval({
  interval,
  gap,
}: {
  readonly interval: LifelineInterval;
  readonly gap: number;
}): ReactElement {
  const { kind, hue, left, right, top, bottom, dividers = [] } = interval;
  if (kind !== 'cut off')
    return <path className={`sequence-${kind}`} d={`M${left} ${top}H${right}`} stroke={hue?.ink} />;
  const box = { x: left, y: top - gap / 2, width: right - left, height: bottom - top + gap };
  return (
    <>
      <rect className="partition-side" {...box} />
      {dividers.map((y) => (
        <RowDivider key={y} left={left} right={right} y={y} />
      ))}
    </>
  );
}

/** A lifeline, except where its node is down or paused. */
function alive(y: number, { intervals, frame }: SequenceDisplay): string {
  const width = frame.right - frame.left;
  const downtimes = intervals.filter(({ kind, top }) => (kind === 'down' || kind === 'paused') && top === y);
  return `M${-width} ${y}${downtimes.map(({ left, right }) => `H${left}M${right} ${y}`).join('')}H${width}`;
}

export function Drawing({ display, weight, pointed }: Props): ReactElement {
  const { frame, bands, arrows, marks, intervals, unit } = display;
  const { top, bottom, ys, gap } = frame;
  const shown = pointed ? [...arrows, { ...pointed, emphasis: 'stop' as const, isRoutine: false }] : arrows;
  const links = intervals.filter(({ kind }) => kind === 'cut link');
  const bar = Math.max(0, Math.min(gap - 2, frame.lineHeight + 8));
  // Symbols shrink with the distance between lifelines.
  const size = Math.min(1.15, Math.max(0.75, gap / 40));
  return (
    <svg
      className="sequence-drawing"
      width={frame.right - frame.left}
      height={Math.ceil(bottom)}
      aria-hidden="true"
    >
      {bands.map(
        ({ key, kind, x, width, isShaded, isCurrent }) =>
          kind !== 'fault' &&
          (isShaded || isCurrent) && (
            <rect
              key={key}
              className={isCurrent ? 'sequence-band sequence-band-current' : 'sequence-band'}
              x={x}
              y={top}
              width={width}
              height={bottom - top}
              rx="4"
            />
          ),
      )}
      {display.lifelines.map(
        ({ id, y, isObserver }) =>
          isObserver && (
            <rect
              key={id}
              className="sequence-observed"
              y={y - bar / 2}
              width={frame.right - frame.left}
              height={bar}
              rx={bar / 2}
            />
          ),
      )}
      <path className="sequence-lifelines" d={ys.map((y) => alive(y, display)).join('')} />
      {intervals
        .filter((one) => !links.includes(one))
        .map((interval, i) => (
          <Interval key={i} interval={interval} gap={gap} />
        ))}
      <path
        className="sequence-fold"
        d={bands
          .filter(({ isFolded }) => isFolded)
          .flatMap(({ x }) => ys.slice(1).map((y) => `M${x + unit * 0.15 - 5} ${y - gap / 2}h0m5 0h0m5 0h0`))
          .join('')}
      />
      {links.map((link, i) => {
        const x =
          Math.max(LINK_SPACING, link.left) +
          LINK_SPACING * links.slice(0, i).filter(({ left }) => left === link.left).length;
        const y = link.top + gap / 2;
        const ends = `M${x - 4} ${link.top}h8m-4 0V${y - 4}m0 8V${link.bottom}m-4 0h8`;
        return <path key={i} className="sequence-cut-link" d={`${ends}M${x - 6} ${y - 1}l12-6m0 8l-12 6`} />;
      })}
      {display.bars.map(({ left, y, width, hue }, i) => (
        <rect
          key={i}
          className="sequence-bar"
          x={left}
          y={y - bar / 2}
          width={width}
          height={bar}
          rx="5"
          fill={hue.tint}
          stroke={hue.ink}
        />
      ))}
      {batchesOf(shown, weight, display.isNamed).map(
        ({ key, ink, width, opacity, isInFlight, isPale, lines, heads, lost, undeliverable }) => (
          <g key={key} opacity={opacity}>
            <path
              d={lines}
              fill="none"
              stroke={ink}
              strokeWidth={width}
              strokeLinecap="round"
              strokeOpacity={isPale ? 0.45 : undefined}
            />
            <path d={heads} fill={isInFlight ? 'var(--bg)' : ink} stroke={isInFlight ? ink : undefined} />
            {lost !== '' && <path className="sequence-lost" d={lost} />}
            {undeliverable !== '' && <path className="sequence-undeliverable" d={undeliverable} />}
          </g>
        ),
      )}
      {arrows.flatMap(({ id, notes, start, end, emphasis }) =>
        notes.map((note, i) => {
          const length = Math.max(1, Math.hypot(end.x - start.x, end.y - start.y));
          const { x, y } = between(start, end, NOTE_AT + (i * NOTE_SPACING) / length);
          return (
            <g
              key={`${id} ${note}`}
              data-note={note}
              transform={`translate(${x} ${y}) scale(${weight})`}
              opacity={emphasis === 'earlier' ? 0.75 : 1}
            >
              {NOTE_SYMBOLS[note]}
            </g>
          );
        }),
      )}
      {marks.map(({ kind, node, x, y }, i) => (
        <g key={`${kind} ${node} ${i}`} data-mark={kind} transform={`translate(${x} ${y}) scale(${size})`}>
          {MARK_SYMBOLS[kind]}
        </g>
      ))}
    </svg>
  );
}
