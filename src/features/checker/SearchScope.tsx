/** The clusters, bounds and fault types that a search explored. */
import type { ReactElement } from 'react';
import { scopeOf, warningsOf } from './logic/report.ts';
import type { SearchProgress } from './logic/search.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { PoolOutcome, SharedSearch } from './search-pool.ts';

interface Props {
  readonly protocol: Protocol;
  readonly progress: SearchProgress;
}

export function SearchWarnings({
  protocol,
  progress,
  request,
}: Props & { readonly request: SharedSearch }): ReactElement {
  return (
    <>
      {' '}
      {warningsOf(protocol, progress, request).map((warning) => (
        <p key={warning} className="checker-warning">
          <b>Warning:</b> {warning}
        </p>
      ))}
    </>
  );
}

export function SearchScope({ protocol, progress }: Props): ReactElement {
  return (
    <>
      {scopeOf(protocol, progress).map(({ title, rows }) => (
        <section key={title} aria-label={title}>
          <h2 className="label">{title}</h2>
          <dl className="checker-scope">
            {rows.map(([label, text]) => (
              <div key={label}>
                <dt>{label}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </>
  );
}

/** The search scope in a collapsed section. */
export function ScopeDetails({
  protocol,
  result,
}: {
  readonly protocol: Protocol;
  readonly result: PoolOutcome;
}): ReactElement {
  return (
    <details className="checker-more">
      <summary>What was explored</summary>
      <SearchScope protocol={protocol} progress={result.total} />
    </details>
  );
}
