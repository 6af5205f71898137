/** The state and messages of two-phase commit. */
import type { NodeId } from '../../engine/world.ts';

export type Outcome = 'commit' | 'abort';

export type Ballot = 'yes' | 'no';

export interface CoordinatorState {
  /** On disk: written before the first Prepare is sent. */
  readonly began: boolean;
  /** The participants that voted yes, in node order. */
  readonly yes: readonly NodeId[];
  /** On disk: written before the decision is sent. */
  readonly decision: Outcome | null;
  /** With TSW-WRITE-FIRST off: a decision that was sent but not logged. */
  readonly unwritten: Outcome | null;
  /** The participants that have acknowledged the decision or do not need it, in node order. */
  readonly acked: readonly NodeId[];
  /** On disk: all have acknowledged, so the transaction can be forgotten. */
  readonly isFinished: boolean;
}

export interface ParticipantState {
  /** On disk: distinguishes a restart from the first boot. */
  readonly began: boolean;
  /** Its intended vote. */
  readonly willVote: Ballot;
  /** On disk: written before the vote is sent. */
  readonly vote: Ballot | null;
  /** On disk. */
  readonly decision: Outcome | null;
  /** It has started the termination protocol. */
  readonly isAskingPeers: boolean;
  /** The peers that replied that they are also in doubt, in node order. */
  readonly peersInDoubt: readonly NodeId[];
}

type MessageType = 'Prepare' | 'Yes' | 'No' | 'Commit' | 'Abort' | 'Ack' | 'Ask' | 'Unsure';

/** `Ask` requests the decision. `Unsure` replies that the sender is also in doubt. */
export type CommitBody = { readonly [T in MessageType]: { readonly type: T } }[MessageType];

export const newCoordinator: CoordinatorState = {
  began: false,
  yes: [],
  decision: null,
  unwritten: null,
  acked: [],
  isFinished: false,
};

export const newParticipant: ParticipantState = {
  began: false,
  willVote: 'yes',
  vote: null,
  decision: null,
  isAskingPeers: false,
  peersInDoubt: [],
};

/** A node's decision, logged or not; null if it has none. */
export const decisionOf = (state: CoordinatorState | ParticipantState): Outcome | null =>
  state.decision ?? ('unwritten' in state ? state.unwritten : null);

/** It has voted yes and does not know the decision, so it may neither commit nor abort. */
export const isInDoubt = ({ vote, decision }: Pick<ParticipantState, 'vote' | 'decision'>): boolean =>
  vote === 'yes' && decision === null;

/** Adds a name in the order of `all`. Returns the same list if it is already present. */
export const withName = (names: readonly NodeId[], name: NodeId, all: readonly NodeId[]): readonly NodeId[] =>
  names.includes(name) ? names : all.filter((one) => one === name || names.includes(one));

export const decisionMessage = (outcome: Outcome): CommitBody => ({
  type: outcome === 'commit' ? 'Commit' : 'Abort',
});

export const outcomeIn = ({ type }: CommitBody): Outcome => (type === 'Commit' ? 'commit' : 'abort');

/** `committed`, `aborted`. */
export const pastTense = (outcome: Outcome): string => (outcome === 'commit' ? 'committed' : 'aborted');
