/** View models of replicated logs and state machines. */
import type { NodeId } from '../world.ts';
import type { ValueCell, ValueDisplay } from './network.ts';

/** One entry of a log, as drawn. */
export interface LogCell extends ValueCell {
  readonly index: number;
  readonly epoch: number;
  /** Whether the node knows it to be committed. Default: true up to the commit index. */
  readonly known?: boolean;
  /** Marks a no-op, a value adopted from an earlier leader, a configuration entry, or the phase of an undecided entry. */
  readonly kind?: 'noop' | 'forced' | 'members' | 'pre-prepared' | 'prepared';
}

/** How many nodes a node knows to have stored or voted for one of its entries. */
export interface EntryVotes {
  readonly had: number;
  readonly needed: number;
  /** What is counted, in the plural: `acks`, `PREPAREs`. */
  readonly name: string;
}

/** The signed votes of one phase that a node holds for one of its entries. */
export interface EntryCertificate {
  /** The name of the votes: `PREPARE`. */
  readonly name: string;
  readonly signers: readonly NodeId[];
  /** How many signers make a certificate. */
  readonly needed: number;
  /** The first signer's proposal counts as its vote. */
  readonly isProposedByFirst?: boolean;
  /** Those who have voted for something else. */
  readonly dissenters: readonly NodeId[];
}

/** A node's log: a row of cells. `cell(i)` is cheap, so a view asks only for those it shows; undefined is a gap. */
export interface LogDisplay {
  /** Index of the first cell: 1 unless a prefix was compacted. */
  readonly first: number;
  /** Index of the last cell; `first - 1` if empty. */
  readonly last: number;
  /** How far this node knows the log to be committed. */
  readonly commit: number;
  /** The protocol's name for `commit`, shown in the legend: `commitIndex`. */
  readonly commitName?: string;
  readonly applied: number;
  /** The index of an entry executed tentatively, which may still be rolled back. */
  readonly tentative?: number;
  /** The snapshot that replaces the entries before `first`, if any. */
  readonly snapshot?: SnapshotDisplay;
  /** Slots are decided one by one: there may be gaps, and two entries agree when their texts do, whatever the epoch. */
  readonly bySlot?: boolean;
  cell(index: number): LogCell | undefined;
}

/** A snapshot: the result of executing a compacted log prefix. */
export interface SnapshotDisplay {
  /** A PBFT checkpoint, which belongs to no epoch. */
  readonly isCheckpoint?: boolean;
  /** Index and epoch of the last entry it covers. */
  readonly index: number;
  readonly epoch: number;
  readonly values: readonly (readonly [key: string, value: string])[];
  readonly sessions: readonly ClientSession[];
  /** The voting configurations as of `index`. */
  readonly members: readonly (readonly NodeId[])[];
}

/** What a state machine remembers of a client, so that a repeated request is not executed twice. */
export interface ClientSession {
  readonly client: NodeId;
  /** The sequence number and result of the client's last executed request. */
  readonly seq: number;
  readonly answer: string;
}

/** The committed log as a global observer sees it, even if no node knows it yet. */
export interface Decided {
  /** The protocol's term: `committed`, `chosen`. */
  readonly word: string;
  /** Every entry up to this index is decided. */
  readonly through: number;
  /** The entry decided at an index, if any. */
  at(index: number): DecidedCell | undefined;
}

export interface DecidedCell extends Pick<LogCell, 'text' | 'kind' | 'hue'> {
  /** The epoch that wrote the entry, if that is part of its identity. */
  readonly epoch?: number;
  /** The client that received a reply for it. */
  readonly repliedTo?: NodeId;
  /** The entry was overwritten after it was decided, which is a safety violation. */
  readonly lost?: boolean;
}

/** The nextIndex or matchIndex that node `by` keeps for node `on`. */
export interface Pointer {
  readonly kind: 'next' | 'match';
  readonly by: NodeId;
  readonly on: NodeId;
  readonly index: number;
}

/** What a message says about a position in the log, and what its receiver makes of it. */
export interface LogComparison {
  /** The position that the message names; 0 is the one before the first entry. */
  readonly index: number;
  /** The position in the receiver's log that it is compared with. Default: `index`. */
  readonly against?: number;
  /** The two or three fields that matter: `[['prevLogIndex', 6], ['prevLogTerm', 3]]`. */
  readonly fields: readonly (readonly [name: string, value: string | number | boolean])[];
  /** The entries that the message carries. */
  readonly entries?: readonly LogCell[];
  /** The result of its delivery in a few words: `term 2, not 3`, `nextIndex 7 → 6`. */
  readonly outcome?: ValueDisplay & {
    /** The mark whose change it reports, such as `nextIndex`. A lesson that hides the mark hides the outcome. */
    readonly mark?: string;
  };
  /** It answers the message whose delivery sent it, and is shown with that one. */
  readonly isReply?: boolean;
  /** It changes nothing, like most heartbeats, so it is shown only if the reader or the lesson asks for it. */
  readonly isRoutine?: boolean;
}
