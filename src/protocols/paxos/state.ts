/** The state and messages of single-decree Paxos. */
import type { NodeId } from '../../engine/world.ts';

/**
 * Promises and votes are written to disk before the reply. Forgetting either could let two values be chosen.
 */
export interface AcceptorState {
  /** The highest number promised; 0 if none. */
  readonly np: number;
  /** The number of the proposal accepted last; 0 if none. */
  readonly na: number;
  /** Its value. */
  readonly va: string | null;
  /** The fast ballot in which it may accept whatever value comes first; 0 if none. */
  readonly any: number;
  /** A value that came straight from a proposer before the coordinator opened the fast ballot. Not on disk. */
  readonly early: { readonly v: string; readonly from: NodeId } | null;
}

export type Phase =
  /** No ballot is in progress. */
  | 'idle'
  /** About to start a ballot; occurs only within a step. */
  | 'ready'
  /** Phase 1: asking for promises. */
  | 'preparing'
  /** Phase 2: asking for acceptance. */
  | 'accepting'
  /** It knows that a value is chosen. */
  | 'done';

/** A received promise, with its sender's last accepted proposal. */
export interface Report {
  readonly from: NodeId;
  /** 0 if it has accepted nothing. */
  readonly na: number;
  readonly va: string | null;
}

/** A received acceptance. */
export interface Vote {
  readonly from: NodeId;
  readonly n: number;
  readonly v: string;
}

export interface ProposerState {
  /** On disk: the highest ballot that it has used. */
  readonly myn: number;
  /** On disk: the highest ballot seen from other proposers. */
  readonly seen: number;
  /** On disk: its own value, proposed if no promise reports another. */
  readonly own: string | null;
  readonly phase: Phase;
  /** Its current or last ballot, which it owns unless it is fast; 0 if none. */
  readonly ballot: number;
  /** A ballot number requested by a command; set only within a step. */
  readonly asked: number | null;
  /** Promises for `ballot`, one per acceptor. */
  readonly promises: readonly Report[];
  /** The value it asks to accept; null before that, and in a fast ballot that is open to any value. */
  readonly value: string | null;
  /** Acceptances for `ballot`. */
  readonly accepts: readonly Vote[];
  /** The acceptors that rejected `ballot`. */
  readonly nacks: readonly NodeId[];
  /** Retransmissions in this phase or, once done, of Decided. */
  readonly resent: number;
  /** How many ballots in a row have failed: the back-off doubles with it. */
  readonly failed: number;
  /** Its value went straight to the acceptors, in the fast ballot. */
  readonly direct: boolean;
  /** It has sent Decided. */
  readonly hasAnnounced: boolean;
  /** The learners known to have the decision. */
  readonly informedLearners: readonly NodeId[];
  /** With leader election: the presumed leader. */
  readonly leader: NodeId | null;
}

export interface LearnerState {
  /** The latest vote received from each acceptor. */
  readonly heard: readonly Vote[];
  /** On disk: what it knows to be chosen, and in which ballot. */
  readonly chosen: { readonly n: number; readonly v: string } | null;
}

/** A node with all three roles. */
export type ServerState = AcceptorState & ProposerState & LearnerState;

/** A proposer that may be an acceptor and a learner as well. */
export type Proposing = ProposerState & Partial<AcceptorState & LearnerState>;

/** Phase 1a: starts ballot n. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly n: number;
}

/** Phase 1b: a promise to reject ballots below n, with the last accepted proposal (na is 0 if none). */
export interface Promise1b {
  readonly type: 'Promise';
  readonly n: number;
  readonly na: number;
  readonly va: string | null;
}

/** Phase 2a: accept v under n. */
export interface Accept {
  readonly type: 'Accept';
  readonly n: number;
  readonly v: string;
  /** The sender is an acceptor too, and has accepted it already. */
  readonly voted: boolean;
}

/** Phase 2b: the sender has accepted v in ballot n. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly n: number;
  readonly v: string;
}

/** Rejects ballot n, because the sender has promised np. */
export interface Nack {
  readonly type: 'Nack';
  readonly n: number;
  readonly np: number;
}

/** Announces that v is chosen. */
export interface Decided {
  readonly type: 'Decided';
  readonly n: number;
  readonly v: string;
}

/** Acknowledges Decided. */
export interface Known {
  readonly type: 'Known';
}

/** Forwards a value to the leader. Links and scripts hold its released type. */
export interface Forward {
  readonly type: 'Wish';
  readonly v: string;
}

/** Phase 2a of a fast ballot: acceptors may accept the first value that they receive. */
export interface Any {
  readonly type: 'Any';
  readonly n: number;
}

/** A value sent directly to the acceptors in a fast ballot. */
export interface Direct {
  readonly type: 'Direct';
  readonly v: string;
}

/** A heartbeat. The lowest-numbered live proposer leads. */
export interface Alive {
  readonly type: 'Alive';
}

export type PaxosBody =
  | Prepare
  | Promise1b
  | Accept
  | Accepted
  | Nack
  | Decided
  | Known
  | Forward
  | Any
  | Direct
  | Alive;

export const noAcceptor: AcceptorState = { np: 0, na: 0, va: null, any: 0, early: null };

export const noProposer: ProposerState = {
  myn: 0,
  seen: 0,
  own: null,
  phase: 'idle',
  ballot: 0,
  asked: null,
  promises: [],
  value: null,
  accepts: [],
  nacks: [],
  resent: 0,
  failed: 0,
  direct: false,
  hasAnnounced: false,
  informedLearners: [],
  leader: null,
};

export const noLearner: LearnerState = { heard: [], chosen: null };
