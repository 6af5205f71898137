/** Whether a starting state can arise, and why. */
import type { ReactElement } from 'react';
import { listInWords } from '../../engine/words.ts';
import { type StateOrigin, verdictOf } from '../../playback/lab/reach-state.ts';
import './verdict.css';

interface VerdictProps {
  readonly origin: StateOrigin;
  /** What was pasted, but is not in the grid. */
  readonly unchecked?: readonly string[];
}

export function Verdict({ origin, unchecked = [] }: VerdictProps): ReactElement {
  const isReached = origin.kind === 'reached';
  const isOnlyGrid = isReached && !origin.isPartial && unchecked.length > 0;
  return (
    <p
      className="origin-verdict"
      data-verdict={isReached && (origin.isPartial || isOnlyGrid) ? 'partial' : origin.kind}
    >
      <b>{isOnlyGrid ? `The ${origin.subject} in the grid can arise.` : verdictOf(origin)}</b> {origin.says}
      {unchecked.length > 0 && ` This verdict leaves out ${listInWords(unchecked)}.`}
    </p>
  );
}
