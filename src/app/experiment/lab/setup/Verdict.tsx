/** Whether a starting state can arise, and why. */
import type { ReactElement } from 'react';
import { type StateOrigin, verdictOf } from '../../../../playback/lab/reach-state.ts';
import './verdict.css';

export function Verdict({ origin }: { readonly origin: StateOrigin }): ReactElement {
  return (
    <p
      className="origin-verdict"
      data-verdict={origin.kind === 'reached' && origin.isPartial ? 'partial' : origin.kind}
    >
      <b>{verdictOf(origin)}</b> {origin.says}
    </p>
  );
}
