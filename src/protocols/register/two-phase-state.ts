/** The state and messages of the two-phase quorum write. */
import type { NodeId } from '../../engine/world.ts';
import type { Versioned } from './state.ts';

/** A timestamp, ordered by counter and then by node. */
export type Time = Pick<Versioned, 't' | 'by'>;

export interface PendingWrite {
  readonly write: string;
  readonly value: string;
  /** The member's proposed time, later replaced by the committed one. */
  readonly time: Time;
  readonly isFinal: boolean;
}

export interface TwoPhaseMember {
  readonly held: Versioned;
  readonly clock: number;
  readonly pending: readonly PendingWrite[];
  /** Reads blocked by pending writes. */
  readonly readers: readonly { readonly client: NodeId; readonly seq: number }[];
  /** Finished writes, kept so that a late Propose cannot lock the member. */
  readonly finishedWrites: readonly string[];
}

export interface TwoPhaseClient {
  readonly seq: number;
  readonly now: {
    readonly kind: 'read' | 'write';
    readonly value: string;
    readonly phase: 'propose' | 'commit' | 'read' | 'advance';
    readonly time: Time;
    readonly best: Versioned;
    readonly from: readonly NodeId[];
    /** Of a read: the members whose clocks are known to have reached the time of `best`. */
    readonly current: readonly NodeId[];
  } | null;
  readonly queue: readonly string[];
  readonly last: string;
  /** Its committed writes, for members that missed the outcome. Any other finished write was aborted. */
  readonly committed: Readonly<Record<string, Versioned>>;
}

export type TwoPhaseBody =
  | { readonly type: 'Propose'; readonly write: string; readonly value: string }
  | ({ readonly type: 'OK'; readonly write: string } & Time)
  | ({ readonly type: 'Commit'; readonly write: string; readonly value: string } & Time)
  | { readonly type: 'Abort'; readonly write: string }
  | { readonly type: 'Done'; readonly write: string }
  | { readonly type: 'Inquire'; readonly write: string }
  | { readonly type: 'Advance'; readonly seq: number; readonly t: number }
  | { readonly type: 'Advanced'; readonly seq: number }
  | { readonly type: 'Read'; readonly seq: number }
  | ({ readonly type: 'Answer'; readonly seq: number } & Versioned);

export const cite = 'Birman & Joseph 1987';
/** The source of a rule that the lectures do not have. */
export const ADDED = 'Added in this model';

export const isLater = (a: Time, b: Time): boolean => a.t > b.t || (a.t === b.t && a.by > b.by);

/** A write is named by its client and a number: `C1 3`. */
export const writerOf = (write: string): NodeId => write.split(' ')[0]!;
