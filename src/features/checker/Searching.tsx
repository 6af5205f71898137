/** Shows the progress of a running search. */
import { type ReactElement, useEffect, useState } from 'react';
import { Button } from '../../views/ui/Button.tsx';
import { type SearchState, searchStore, stopSearch } from './search-store.ts';
import { plural } from '../../engine/words.ts';

/** Explains that some or all workers stopped. */
export const describeLostWorkers = (lost: number, all: number): string =>
  lost === all
    ? 'No search worker is running, so nothing was checked. Reload the page, or choose a shorter time limit.'
    : `${lost} of ${plural(all, 'worker')} stopped, probably out of memory. The others continued.`;

const ACTIVITY_LABELS = { random: 'at random', shrink: 'shrinking', exhaustive: 'exhaustively' };

const ORIGIN_LABELS = { here: 'from the start', elsewhere: 'in other clusters', guided: 'along a guide' };

const describeProgress = (walks: number, states: number): string =>
  `Searching: ${plural(walks, 'random walk')}, ${plural(states, 'state')} so far.`;

/** Interval between screen reader announcements, in ms. */
const ANNOUNCE_MS = 6_000;

/** Rounds a number, abbreviating millions so that it fits its column. */
export const numeral = (n: number): string =>
  n < 1e6
    ? Math.round(n).toLocaleString('en')
    : n.toLocaleString('en', {
        notation: 'compact',
        minimumFractionDigits: 2,
        maximumFractionDigits: 2,
      });

export function Searching({
  search,
}: {
  readonly search: Extract<SearchState, { readonly kind: 'searching' }>;
}): ReactElement {
  const { total, request, rates } = search;
  const [said, setSaid] = useState('');
  useEffect(() => {
    const timer = setInterval(() => {
      const now = searchStore.getState();
      if (now.kind === 'searching') setSaid(describeProgress(now.total.walks, now.total.states));
    }, ANNOUNCE_MS);
    return () => clearInterval(timer);
  }, []);
  const isWide = total.doing === 'exhaustive' || total.states > 0;
  const rows: readonly (readonly [string, string])[] = [
    ['Random walks', numeral(total.walks)],
    ['Random steps', numeral(total.steps)],
    ['Steps per second', total.rate > 0 ? numeral(total.rate) : '–'],
    ['Distinct states', isWide ? numeral(total.states) : '–'],
    ['States per second', total.stateRate > 0 ? numeral(total.stateRate) : '–'],
    ['Complete to depth', isWide ? numeral(total.depth) : '–'],
    ['Queued states', isWide ? numeral(total.waiting) : '–'],
    ['Memory', isWide ? `${Math.ceil(total.bytes / 2 ** 20)} MB` : '–'],
  ];
  return (
    <div className="checker-searching stack">
      <p className="checker-activity">
        {total.best !== undefined
          ? `Found a counterexample of ${plural(total.best, 'step')}; searching for a shorter one`
          : total.doing === 'shrink'
            ? 'Shrinking a counterexample'
            : `${ACTIVITY_LABELS[total.doing]}, ${ORIGIN_LABELS[total.where]}`}
      </p>
      {total.provisional && total.best === undefined && (
        <p className="prose-text" role="status">
          <b>Found a wrong step.</b> {(total.provisional.wrongStep ?? total.provisional).says} The search is
          now looking for the harm that this can do.
        </p>
      )}
      <progress
        className="checker-progress"
        max={request.seconds}
        value={Math.min(total.seconds, request.seconds)}
        aria-label="Time"
      />
      <p className="checker-time tabular detail">
        <span>
          {Math.floor(Math.min(total.seconds, request.seconds))} of {request.seconds} s
        </span>
        <span>{plural(total.workers, 'worker')}</span>
      </p>
      <dl className="checker-numbers tabular">
        {rows.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <Pace rates={rates} />
      {total.lost > 0 && <p className="checker-note">{describeLostWorkers(total.lost, total.workers)}</p>}
      <Button size="large" icon="close" className="checker-find" onClick={stopSearch}>
        {total.provisional ? 'Stop and show the wrong step' : 'Cancel'}
      </Button>
      <div className="visually-hidden" role="status">
        {said}
      </div>
    </div>
  );
}

/** A sparkline of the recent search rate. */
function Pace({ rates }: { readonly rates: readonly number[] }): ReactElement {
  const most = Math.max(...rates, 1);
  const points = rates.map((rate, i) => `${i},${(20 - (rate / most) * 18).toFixed(1)}`).join(' ');
  return (
    <figure className="checker-pace stack" aria-hidden="true">
      <svg viewBox="0 0 59 21" preserveAspectRatio="none">
        <polyline points={points} vectorEffect="non-scaling-stroke" />
      </svg>
      <figcaption>Search statistics</figcaption>
    </figure>
  );
}
