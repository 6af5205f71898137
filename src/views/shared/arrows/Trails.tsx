/** Draws what stays of a stop's messages, and the author's notes. */
import type { ReactElement } from 'react';
import { hueStyle } from '../drawing/epoch.ts';
import { pathThrough } from '../drawing/geometry.ts';
import { lengthOf, poseAt, subpath } from '../drawing/path.ts';
import type { PlacedLabel } from './labels.ts';
import type { Annotations, ArrowTrail } from './annotations.ts';
import { arrowhead, cross } from './arrow-paths.ts';
import { TITLE_LINE } from './waves.ts';
import { Cell } from '../value/Cell.tsx';

const [HEAD, ARM] = [12, 6];

function TrailLine({
  trail: { state, path, missed, hue, recedes, isReplaced, isStopped, isAtBreak },
}: {
  readonly trail: ArrowTrail;
}): ReactElement {
  const whole = lengthOf(path);
  const { at, heading } = poseAt(path, whole);
  const head =
    state === 'delivered' || (state === 'in flight' && !isStopped)
      ? Math.min(state === 'delivered' ? HEAD : 8, whole / 2)
      : 0;
  return (
    <g
      className="trail"
      data-state={state}
      data-replaced={isReplaced || undefined}
      opacity={recedes ? 0.4 : 1}
      style={hueStyle(hue)}
    >
      <path
        className={state === 'in flight' ? 'trail-ahead' : 'trail-line'}
        d={pathThrough(subpath(path, 0, whole - 0.8 * head))}
      />
      {missed.length > 0 && <path className="trail-ahead trail-missed" d={pathThrough(missed)} />}
      {head > 0 ? (
        <path className="trail-head" d={arrowhead(at, heading, head)} />
      ) : (
        state !== 'in flight' &&
        state !== 'absent' &&
        !isAtBreak && <path className="trail-cross" d={cross(at, ARM)} />
      )}
    </g>
  );
}

export function Trails({
  trails,
  notes,
  labels,
}: Annotations & { readonly labels: readonly PlacedLabel[] }): ReactElement | null {
  if (trails.length + notes.length === 0) return null;
  const says = [
    ...trails.filter(({ state, remark }) => state !== 'in flight' || remark).map((trail) => trail.says),
    ...notes.map(({ node, text }) => `${node}: ${text}`),
  ];
  return (
    <>
      <svg className="trails" aria-hidden="true">
        {trails.map((trail) => (
          <TrailLine key={trail.id} trail={trail} />
        ))}
        <path
          className="trail-tie"
          d={labels.map((label) => (label.anchor ? pathThrough([label, label.anchor]) : '')).join('')}
        />
      </svg>
      {labels.map(({ id, text, cells, title, x, y, fontSize, hue }) => (
        <span
          translate={hue ? 'no' : undefined}
          key={`${typeof id} ${id} ${hue ? '' : text}`}
          className={
            cells
              ? 'trail-label with-cells'
              : hue
                ? text === '✓'
                  ? 'trail-label trail-yes'
                  : 'trail-label'
                : 'trail-label trail-note'
          }
          style={{ left: x, top: title ? y + TITLE_LINE / 2 : y, fontSize, ...(hue && hueStyle(hue)) }}
          aria-hidden="true"
        >
          {title && <em className="flight-title">{title}</em>}
          {cells ? text && <span>{text}</span> : text}
          {cells?.map((cell, i) => (
            <Cell key={i} cell={cell} />
          ))}
        </span>
      ))}
      <p className="visually-hidden">{says.join('. ')}</p>
    </>
  );
}
