/** View model of the table of values that each node received. */
import type { NodeId } from '../world.ts';
import type { MessageDisplay, ValueDisplay } from './network.ts';

/** One row per deciding node, and one column per possible sender. */
export interface Received {
  readonly columns: readonly { readonly node: NodeId; readonly label: string }[];
  readonly rows: readonly ReceivedRow[];
  /** The heading of the results: `majority`, `choice`. */
  readonly result: string;
  /** A one-sentence summary. */
  readonly says: string;
}

/** The values that one node received, and its decision. */
export interface ReceivedRow {
  readonly node: NodeId;
  readonly label: string;
  /** The node is Byzantine, so its decision does not matter. */
  readonly traitor: boolean;
  /** One per column; undefined where no message is expected. */
  readonly cells: readonly (ReceivedCell | undefined)[];
  /** The inputs to its decision; empty until it decides. */
  readonly votes: readonly ValueDisplay[];
  readonly result?: ValueDisplay;
  /** The reason for the result: `2 of 3`, `no majority`. */
  readonly why: string;
}

/** The value expected along one relay path. */
export interface ReceivedCell {
  /** The relay path, ending with the sender. */
  readonly path: readonly NodeId[];
  /** The value received, if any. */
  readonly value?: ValueDisplay;
  /** Further values from the same sender, which stay visible while the cell is collapsed. */
  readonly moreValues?: readonly ValueDisplay[];
  /** The round ended without a message. */
  readonly missing: boolean;
  /** Messages that arrived but were discarded, each with a short reason such as `invalid signature`. */
  readonly discarded?: readonly {
    readonly value: ValueDisplay;
    readonly signatures?: MessageDisplay['signatures'];
    readonly why: string;
  }[];
  /** The value that a correct sender would have sent, if different. */
  readonly original?: ValueDisplay;
  readonly signatures?: MessageDisplay['signatures'];
  /** The value after the recursive vote; undefined until that is complete. */
  readonly majority?: ValueDisplay;
  /** The reason for `counts`. */
  readonly why?: string;
  /** What other nodes report receiving along this path; empty at the last level of recursion. */
  readonly relayed: readonly ReceivedCell[];
  /** Received in the latest event. */
  readonly fresh?: boolean;
}
