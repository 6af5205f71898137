/** View models of the ballot board, and of the panel that shows vote counts. */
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
  /** The acceptor now stores another vote. */
  readonly isOverwritten?: boolean;
}

/** What a proposer asks the acceptors to accept, and why. */
export interface LedgerProposal {
  readonly value: string;
  /** The acceptors whose promises it had when it chose the value. */
  readonly heard: readonly NodeId[];
  /** The reported vote that it adopted or ignored. Absent if it was free to propose its own value. */
  readonly report?: { readonly node: NodeId; readonly ballot: number; readonly isIgnored: boolean };
}

/** The replies that a proposer has received in one phase. */
export interface LedgerReplies {
  readonly had: readonly NodeId[];
  readonly needed: number;
  /** The proposer is in this phase. */
  readonly isAwaited: boolean;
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
  /** The acceptors that accepted its most accepted value. Default: all that accepted any. */
  readonly voters?: readonly NodeId[];
  readonly proposal?: LedgerProposal;
  /** One for each phase, for as long as the proposer remembers them. */
  readonly replies?: readonly LedgerReplies[];
}

/** A global view of promises and accepted values, newest ballot first. */
export interface Ledger {
  /** The acceptors. */
  readonly columns: readonly NodeId[];
  readonly rows: readonly LedgerRow[];
  /** A one-sentence summary. */
  readonly says: string;
  /** Describes the quorum size of each phase, and whether the quorums intersect. */
  readonly quorums: string;
  /** The messages of a ballot's one or two phases. */
  readonly phases?: readonly { readonly request: string; readonly reply: string }[];
  /** The ballot below which each acceptor now rejects all, or 0. Default: the highest that it promised or accepted. */
  readonly promised?: Readonly<Record<NodeId, number>>;
}

/** A node that stands above the lanes of the ballot board, such as a proposer or a learner. */
export interface BoardNode {
  readonly node: NodeId;
  /** One word: `learner`, or with a value `wants`. */
  readonly says: string;
  readonly value?: string;
  /** It knows that the value is chosen. */
  readonly knows?: boolean;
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
