/** The designs in which a mistake's edit is no longer a mistake, or only slows the cluster down. */
const STICKY = ['sticky-pre-vote', 'pre-vote-ticker', 'check-quorum'];
const NO_OP = ['no-op-first', 'no-op-one-entry'];

export const MASKED_IN: Readonly<Record<string, readonly string[]>> = {
  // The pre-vote has already set the timer.
  'raft/candidate-no-timer': ['plain-pre-vote'],
  // Each server has its own length.
  'raft/fixed-timeout': ['own-lengths'],
  // A needless timeout only starts a pre-vote, which the others refuse.
  'raft/heartbeat-leaves-timer': STICKY,
  'raft/leader-times-out': STICKY,
  // Likewise, or else the heartbeats are still faster than most election timeouts.
  'raft/slow-heartbeat': ['ticks', 'own-lengths', 'sticky-pre-vote', 'pre-vote-ticker'],
  // Every message carries entries until the follower has the no-op, which also cuts off its stale ones.
  'raft/heartbeat-unchecked': NO_OP,
  'raft/match-is-log-length': NO_OP,
  // Every acknowledgment covers the no-op, which is of the leader's term.
  'raft/figure-8': ['no-op-first'],
  // The winner saves its vote together with the no-op.
  'raft/own-vote-not-saved': NO_OP,
  // The proposer saves its own promise for the ballot in the same handler.
  'paxos/own-ballot-not-saved': ['calls-itself'],
};
