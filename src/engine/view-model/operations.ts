/** View model of the client history panel. */
import type { NodeId } from '../world.ts';

/** Client operations on a register, drawn as time intervals. */
export interface Operations {
  readonly bars: readonly OperationBar[];
  /** The end of the time axis. */
  readonly until: number;
  /** A one-sentence summary. */
  readonly says: string;
}

export interface OperationBar {
  readonly client: NodeId;
  /** The operation and its result, such as `write 7`. */
  readonly text: string;
  readonly from: number;
  /** The response time; absent while the operation is pending. */
  readonly to?: number;
  /** Its linearization point, if there is one. */
  readonly at?: number;
  /** It is one of the operations that make the history non-linearizable. */
  readonly violates?: true;
}
