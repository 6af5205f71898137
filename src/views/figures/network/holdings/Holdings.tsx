/** Draws what the nodes hold. */
import { Fragment, type ReactElement, useRef } from 'react';
import type { Playhead } from '../../../../simulator/timeline/playhead.ts';
import { hueStyle } from '../../../shared/drawing/epoch.ts';
import { memoByShape } from '../../../shared/drawing/memo.ts';
import { type Entrance, useEntrance } from '../../../shared/motion/entrance.ts';
import { Cell } from '../../../shared/value/Cell.tsx';
import type { CellShape } from '../../../shared/value/cell-shape.ts';
import type { HoldingsDisplay, HoldingsShape } from './display.ts';
import type { Seals } from './Seals.tsx';
import type { Status } from './status.ts';
import './holdings.css';

function Entry({
  cell,
  arrival,
}: {
  readonly cell: CellShape;
  readonly arrival?: Entrance | undefined;
}): ReactElement {
  const ref = useRef<HTMLSpanElement>(null);
  useEntrance(ref, arrival);
  return <Cell ref={ref} cell={cell} />;
}

function StatusLine({ text, votes }: Status): ReactElement {
  return (
    <span className={votes ? 'held-status held-votes' : 'held-status'} style={votes && hueStyle(votes.hue)}>
      {votes &&
        Array.from({ length: Math.max(votes.had, votes.needed) }, (_, i) => (
          <i key={i} className={i < votes.had ? 'pip pip-filled' : 'pip'} />
        ))}
      <span key={text}>{text}</span>
    </span>
  );
}

function NodeHoldingsView({
  shape,
  playhead,
  Seals,
}: Omit<Props, 'display'> & { readonly shape: HoldingsShape }): ReactElement {
  const { id, place, from, slots, status, seals, hasIndexes, isDown, cellHeight, says } = shape;
  const { x, y, width, height, side } = place;
  // An entry goes on from the node that received it into the log.
  const arrival: Entrance | undefined = playhead.playing
    ? {
        keyframes: [
          { transform: `translate(${(from.x - x) / 2}px, ${from.y - y}px)` },
          { transform: 'translate(0)' },
        ],
        ms: 220,
      }
    : undefined;
  return (
    <div
      role="img"
      aria-label={says}
      className={`held held-${side}${slots.length > 0 ? ' held-log' : ''}`}
      data-held={id}
      data-down={isDown || undefined}
      style={{ left: Math.round(x - width / 2), top: Math.round(y - height / 2), width, height }}
    >
      {slots.length > 0 && (
        <div className="held-slots" data-indexed={hasIndexes || undefined}>
          {slots.map(({ index, cell, rival, omitted, isCommitted, ...slot }) => (
            <Fragment key={index}>
              {omitted > 0 && <span className="held-omitted">{omitted < 100 ? `+${omitted}` : '…'}</span>}
              <span
                className="held-slot"
                style={{ width: slot.width, height: cellHeight }}
                data-committed={isCommitted || undefined}
              >
                {hasIndexes && <small>{index}</small>}
                {cell && <Entry key={cell.text} {...{ cell, arrival }} />}
                {rival && <Entry cell={rival} />}
              </span>
            </Fragment>
          ))}
        </div>
      )}
      {seals && Seals && <Seals {...{ seals, arrival }} />}
      {status && <StatusLine {...status} />}
    </div>
  );
}

const NodeHoldings = memoByShape(NodeHoldingsView, 'shape');

interface Props {
  readonly display: HoldingsDisplay;
  /** Undefined until it has loaded. */
  readonly Seals: typeof Seals | undefined;
  readonly playhead: Playhead;
}

export const Holdings = ({ display, ...props }: Props): ReactElement => (
  <>
    {display.shapes.map((shape) => (
      <NodeHoldings key={shape.id} shape={shape} {...props} />
    ))}
  </>
);
