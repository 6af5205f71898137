/** What surrounds the logs: their indexes above, the committed region behind, and counts and a key below. Lengths are in px. */
import { Fragment, type ReactElement } from 'react';
import { memoByShape } from '../drawing/memo.ts';
import type { EntryMark } from '../value/entries.ts';
import type { LogColumn } from './columns.ts';
import type { ColumnCount } from './copies.ts';
import type { LogStrip } from './frame.ts';
import type { RegionPiece } from './rows.ts';

interface IndexesProps {
  readonly columns: readonly LogColumn[];
  readonly strip: LogStrip;
  /** The first index that some log still has. */
  readonly floor: number;
  readonly onUnfold: (column: LogColumn) => void;
}

function IndexesView({ columns, strip, floor, onUnfold }: IndexesProps): ReactElement {
  return (
    <div translate="no">
      {columns.map((column) => {
        const { first, last, left, width } = column;
        const style = { ...strip, left, width };
        return first === last || last < floor ? (
          <span key={first} className="log-index" style={style} aria-hidden="true">
            {first === last && first}
          </span>
        ) : (
          <button
            key={first}
            type="button"
            className="log-index"
            style={style}
            aria-label={`Show more of entries ${first} to ${last}`}
            onClick={() => onUnfold(column)}
          >
            ···
          </button>
        );
      })}
    </div>
  );
}

export const Indexes = memoByShape(IndexesView, 'columns', 'strip');

const RegionView = ({ pieces }: { readonly pieces: readonly RegionPiece[] }): ReactElement => (
  <div className="log-region">
    {pieces.map(({ key, ...box }) => (
      <i key={key} style={box} />
    ))}
  </div>
);

export const Region = memoByShape(RegionView, 'pieces');

interface CountsProps {
  readonly counts: readonly ColumnCount[];
  readonly top: number;
}

/** A screen reader gets the copies from the rows. */
const CountsView = ({ counts, top }: CountsProps): ReactElement => (
  <div translate="no" aria-hidden="true">
    {counts.map(({ index, left, width, entries, servers }) => (
      <span key={index} className="log-count" style={{ left, top, width }}>
        {entries.map(({ count, hue, isCommitted }, i) => (
          <Fragment key={i}>
            {i > 0 && (entries.length > 2 ? ':' : ' vs ')}
            <b style={{ color: isCommitted ? 'var(--ok)' : hue.ink }}>
              {entries.length > 1 ? count : `${count} of ${servers}`}
            </b>
          </Fragment>
        ))}
      </span>
    ))}
  </div>
);

export const Counts = memoByShape(CountsView, 'counts');

export interface KeyItem {
  readonly mark: EntryMark | 'next' | 'match';
  readonly name: string;
}

interface KeyProps {
  readonly items: readonly KeyItem[];
  readonly left: number;
  readonly top: number;
}

const KeyView = ({ items, left, top }: KeyProps): ReactElement => (
  <p className="log-key" style={{ left, top }} aria-hidden="true">
    {items.map(({ mark, name }) => (
      <span key={mark} data-mark={mark}>
        {mark === 'next' || mark === 'match' ? (
          <i className={`log-pointer log-${mark}`} />
        ) : (
          mark !== 'committed' && <i className="value-cell" data-marks={mark} />
        )}
        {name}
      </span>
    ))}
  </p>
);

export const Key = memoByShape(KeyView, 'items');
