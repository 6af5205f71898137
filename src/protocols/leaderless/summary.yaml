# What the summary page cannot derive. Messages are listed by display name, in reading order.
byzantine-paxos:
  purpose: Chooses one value despite Byzantine faults. The servers lead its ballots in turn.
  faults: At most f of n ≥ 3f + 1 replicas are Byzantine. They may collude, but cannot forge a correct node's signature. With n = 3f + 1, a quorum is 2f + 1.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs a ballot with a correct leader, in which the correct servers' messages arrive before the timeout.
  messages: &ballots
    1b: A server joins a ballot, and reports its last vote and its earlier 2av messages.
    1c: Proposes a value, with a quorum of 1b messages that show it to be safe.
    2av: A server echoes the one value that it supports in this ballot.
    2b: A server votes for a value after a quorum of matching 2av messages.
    Decided: Carries a quorum of votes as proof of the decision.
leaderless:
  purpose: Byzantine Paxos in which the servers compute the leader's proposal together, by synchronous agreement.
  faults: At most f of n ≥ 3f + 1 replicas are Byzantine. They may collude, but cannot forge a correct node's signature. With n = 3f + 1, a quorum is 2f + 1.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs a ballot in which the correct servers' rounds line up and their messages arrive within a round. This model has no synchronized clocks, so a Byzantine server can make a ballot fail.
  messages:
    <<: *ballots
    Relay: A server countersigns and forwards a proposal.
