/** The ends of two runs, with the harm framed in red and its cure in green. */
import { Fragment, type ReactElement, useRef } from 'react';
import { useSize } from '../../shared/drawing/size.ts';
import { NodeToken } from '../../shared/node/NodeToken.tsx';
import type { TokenLook } from '../../shared/node/token.ts';
import type { BothRuns, RunEnding } from '../../shared/subject/both-runs.ts';
import { Cell } from '../../shared/value/Cell.tsx';
import { cellShapeOf } from '../../shared/value/cell-shape.ts';
import { EndingBoard } from './EndingBoard.tsx';
import { type BothRunsLayout, differsFromPrevious, labelSpans, layoutOf, NODE } from './layout.ts';
import './view.css';

interface BothRunsViewProps {
  readonly picture: BothRuns;
  /** The protocol's first term, ballot or view, which has the first color. */
  readonly firstEpoch: number | undefined;
  /** Draws a node as its scenery does, `size` px high, in place of its token. */
  readonly portraitOf: ((token: TokenLook, size: number) => ReactElement) | undefined;
}

const inWords = ({ title, verdict, columns }: RunEnding): string =>
  [
    `${title}: ${verdict}.`,
    ...columns.map(
      ({ token, label, cell }) => `${token ? `${token.id}, ` : ''}${label}: ${cell?.text ?? 'none'}.`,
    ),
  ].join(' ');

interface EndingProps extends BothRunsLayout, Omit<BothRunsViewProps, 'picture'> {
  readonly run: RunEnding;
}

function Ending({ run, fontSize, column, firstEpoch, portraitOf }: EndingProps): ReactElement {
  const { title, columns, isBroken, verdict } = run;
  const box = { width: NODE * fontSize, height: NODE * fontSize, fontSize, indent: 0 };
  const size = { width: column * fontSize, height: 2 * fontSize };
  return (
    <div className="ending" role="img" aria-label={inWords(run)} data-broken={isBroken || undefined}>
      <p className="ending-title">{title}</p>
      <div className="ending-row" style={{ gridTemplateColumns: `repeat(${columns.length}, ${column}em)` }}>
        <div className="ending-frame" />
        {columns.map(({ token, cell, isHarmed }, i) => (
          <Fragment key={i}>
            <div className="ending-node" style={{ gridColumn: i + 1 }}>
              {token && (portraitOf?.(token, box.width) ?? <NodeToken token={token} box={box} />)}
            </div>
            <div className="ending-value" style={{ gridColumn: i + 1 }} data-harmed={isHarmed || undefined}>
              {differsFromPrevious(columns, i) && <b className="ending-differs">≠</b>}
              {cell ? (
                <Cell
                  cell={{
                    ...cellShapeOf(cell, { fontSize, room: Infinity, firstEpoch }),
                    ...size,
                    marks: isHarmed ? ['violation'] : [],
                  }}
                />
              ) : (
                <span className="ending-none" style={size} />
              )}
            </div>
          </Fragment>
        ))}
        {labelSpans(columns).map(({ label, start, count }) => (
          <p key={start} className="ending-label" style={{ gridColumn: `${start + 1} / span ${count}` }}>
            {label}
          </p>
        ))}
      </div>
      <p className="ending-verdict">{`${isBroken ? '✕' : '✓'} ${verdict}`}</p>
    </div>
  );
}

/** Fills its container. */
export function BothRunsView({ picture, ...look }: BothRunsViewProps): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const hasBoards = picture.runs.every(({ ledger }) => ledger);
  const layout = size && !hasBoards ? layoutOf(picture, size) : undefined;
  const half = size && { ...size, width: Math.floor(size.width / picture.runs.length) };
  return (
    <div
      ref={root}
      className="both-runs"
      data-stacked={layout?.isStacked || undefined}
      style={{ fontSize: layout?.fontSize }}
    >
      {layout && picture.runs.map((run, i) => <Ending key={i} {...layout} {...look} run={run} />)}
      {hasBoards &&
        half &&
        picture.runs.map((run, i) => (
          <EndingBoard key={i} run={run} size={half} firstEpoch={look.firstEpoch} />
        ))}
    </div>
  );
}
