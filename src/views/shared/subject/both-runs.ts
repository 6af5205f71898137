/** The ends of two runs, each reduced to a row of nodes with the one value that matters. */
import type { Ledger, ValueCell } from '../../../engine/view-model.ts';
import type { TokenLook } from '../node/token.ts';

export interface EndingColumn {
  /** Undefined for a value of the whole system. */
  readonly token?: TokenLook | undefined;
  readonly label: string;
  /** Undefined if there is no such value. */
  readonly cell?: ValueCell | undefined;
  readonly isHarmed: boolean;
}

export interface RunEnding {
  readonly title: string;
  readonly columns: readonly EndingColumn[];
  /** The ballots, which are drawn instead of the columns. */
  readonly ledger?: Ledger | undefined;
  readonly isBroken: boolean;
  /** Names the harm or its cure. */
  readonly verdict: string;
}

export interface BothRuns {
  readonly kind: 'both-runs';
  readonly runs: readonly RunEnding[];
}
