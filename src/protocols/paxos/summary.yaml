# What the summary page cannot derive. Messages are listed by display name, in reading order.
paxos:
  purpose: Chooses one value, however many proposers compete.
  faults: Nodes may crash and restart with their persistent state. With majority quorums, 2f + 1 acceptors can choose a value with f down. No node is Byzantine.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs one proposer to complete both phases with a quorum before a higher ballot preempts it. Competing proposers can livelock.
  messages:
    Prepare: Phase 1a. A proposer asks the acceptors to promise ballot n.
    Promise: Phase 1b. An acceptor promises n, and reports its last accepted proposal (na, va).
    Accept: Phase 2a. The proposer asks the acceptors to accept value v in ballot n.
    Accepted: Phase 2b. An acceptor reports that it accepted (n, v).
    Nack: An acceptor rejects a ballot, and names the highest one that it has promised.
    Decided: Announces the chosen value.
    Ack: Acknowledges Decided.
    Heartbeat: Shows that a proposer is running, for the optional leader election.
    Forward: A proposer passes its value to the leader.
    Any: Opens a fast ballot, in which an acceptor accepts the first value that it receives.
    Direct: Sends a value straight to the acceptors in a fast ballot.
