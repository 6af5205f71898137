/** View models of the panels that show ballots and vote counts. */
import type { NodeId } from '../world.ts';
import type { EpochDisplay, Tone } from './network.ts';

/** What one acceptor did in one ballot. */
export interface LedgerCell {
  readonly node: NodeId;
  readonly state: 'none' | 'promised' | 'accepted' | 'refused';
  /** What it accepted. */
  readonly value?: string;
  /** What it reported when it promised, e.g. `cat @ 9001`. */
  readonly report?: string;
  /** The acceptor has since lost this state. */
  readonly forgotten?: boolean;
}

/** One ballot. */
export interface LedgerRow {
  readonly epoch: EpochDisplay;
  /** The proposer. */
  readonly by: NodeId;
  /** One for each column, in their order. */
  readonly cells: readonly LedgerCell[];
  /** The outcome, in a few words: `3 promises sent`. */
  readonly says: string;
  /** A quorum accepted the value, whether or not any node knows that yet. */
  readonly chosen: boolean;
  /** Choosing the value violated a property, so the row is not drawn as a success. */
  readonly violates?: boolean;
  /** Changed by the latest event. */
  readonly fresh?: boolean;
}

/** A global view of promises and accepted values, newest ballot first. */
export interface Ledger {
  readonly columns: readonly NodeId[];
  readonly rows: readonly LedgerRow[];
  /** A one-sentence summary. */
  readonly says: string;
  /** Describes the quorum size of each phase, and whether the quorums intersect. */
  readonly quorums: string;
}

/** The responses that one node has collected, such as a proposer's promises, and its conclusion. */
export interface QuorumProgress {
  readonly node: NodeId;
  /** `P2 wants dog under ballot 9002`. */
  readonly title: string;
  readonly tallies: readonly Tally[];
  /** What it must or may do now, and why, in one or two sentences. */
  readonly verdict: string;
  /** Shows whether the verdict forces a value, leaves a free choice, or is final. */
  readonly tone: Tone;
}

/** Responses counted toward a quorum. */
export interface Tally {
  /** `promises`, `accepted cat @ 9001`. */
  readonly label: string;
  readonly needed: number;
  readonly responses: readonly {
    readonly from: NodeId;
    readonly text: string;
    /** This response determines the outcome, such as the report with the highest ballot. */
    readonly decisive?: boolean;
  }[];
}
