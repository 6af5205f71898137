/** The state and messages of Byzantine Paxos, with or without a leader. */
import type { Certificate } from '../../engine/statements.ts';
import type { NodeId, Signed } from '../../engine/world.ts';

/** A value and the ballot in which it was echoed or voted for. */
export interface BallotValue {
  readonly value: string;
  readonly ballot: number;
}

/** A server's votes and echoes in earlier ballots (1b). */
export interface Report {
  readonly type: 'Report';
  readonly ballot: number;
  /** Its last vote. */
  readonly voted: BallotValue | null;
  /** For each value, the last ballot in which it was echoed. */
  readonly backed: readonly BallotValue[];
  /** The retransmission count. */
  readonly again: number;
}

/** A proposed value and the reports that prove it safe (1c). */
export interface Proposal {
  readonly type: 'Proposal';
  readonly ballot: number;
  readonly value: string;
  readonly shown: readonly Signed<Report>[];
}

/** A relayed proposal with a signature chain, as in SM(m). */
export interface RelayedProposal {
  readonly type: 'Passed';
  readonly ballot: number;
  readonly what: Certificate<Proposal | RelayedProposal>;
}

/** A vote (2b). */
export interface Vote {
  readonly type: 'Vote';
  readonly ballot: number;
  readonly value: string;
}

export type LeaderlessBody =
  | Report
  | Proposal
  | RelayedProposal
  /** An echo of the leader's value (2av). */
  | { readonly type: 'Back'; readonly ballot: number; readonly value: string }
  | Vote
  /** Proves the decision to a lagging server. */
  | { readonly type: 'Decided'; readonly votes: Certificate<Vote> };

export interface ServerState {
  /** The value it proposes if every value is safe. */
  readonly input: string;
  readonly ballot: number;
  /** 0 while collecting reports; then the virtual leader's rounds; then voting. */
  readonly phase: number;
  /** Consecutive failed ballots. Each doubles the timeout, up to a limit. */
  readonly failed: number;
  /** How often it has resent its report for this ballot. */
  readonly again: number;
  /** A quorum has reached this ballot, and some claim to have left it: their reports for it may never come. */
  readonly overtaken: boolean;
  readonly reports: readonly Signed<Report>[];
  /** The proposals that arrived in time, with their signature chains. */
  readonly proposals: readonly Certificate<Proposal | RelayedProposal>[];
  /** The leader's value, as seen by this server. */
  readonly picked: string | null;
  readonly voted: BallotValue | null;
  readonly backed: readonly BallotValue[];
  readonly decided: string | null;
  /** The certificate for the decision. */
  readonly votes: Certificate<Vote> | null;
  /** For each server, the last report that was answered with Decided. */
  readonly answeredReports: Readonly<Record<NodeId, readonly [ballot: number, again: number]>>;
}

/** The messages' names in BPCon. */
export const names = { Report: '1b', Proposal: '1c', Passed: 'Relay', Back: '2av', Vote: '2b' };

export const newServer: ServerState = {
  input: '',
  ballot: 0,
  phase: 0,
  failed: 0,
  again: 0,
  overtaken: false,
  reports: [],
  proposals: [],
  picked: null,
  voted: null,
  backed: [],
  decided: null,
  votes: null,
  answeredReports: {},
};

/** Unwraps a relayed proposal. The chain starts with its author. */
export function unwrapRelay(what: Certificate<Proposal | RelayedProposal>): {
  readonly proposal: Proposal;
  readonly chain: readonly NodeId[];
} {
  const { says, by } = what;
  if (says.type === 'Proposal') return { proposal: says, chain: by };
  const { proposal, chain } = unwrapRelay(says.what);
  return { proposal, chain: [...chain, ...by] };
}
