# What the summary page cannot derive. Messages are listed by display name, in reading order.
register:
  purpose: Implements a linearizable read/write register from quorums, without a leader or consensus.
  faults: Servers and clients may crash and restart with their state. With majority quorums, 2f + 1 servers stay available with f down.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: An operation completes if its client stays up and reaches a quorum in each phase, whatever other clients do.
  messages:
    Query: A client requests a server's value and timestamp.
    Reply: The server returns them.
    Update: The client sends a value and timestamp, for a write or a read's write-back.
    Ack: The server confirms that it holds that timestamp or a higher one.
two-phases:
  purpose: Implements a linearizable register in which a write first locks a quorum and then commits.
  faults: Servers and clients may crash and restart with their state.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: A writer that crashes between the phases can block readers until it restarts. Overlapping writes can delay a read indefinitely.
  messages:
    Propose: A writer asks the replicas to record a pending write.
    OK: A replica locks the register and proposes a logical time.
    Commit: The writer commits at the highest proposed time.
    Abort: The writer cancels the write.
    Ack: A replica acknowledges the writer's decision.
    Read: A reader requests a replica's value.
    Reply: The replica returns its value and time.
    Advance: A reader that received different times advances the replicas' clocks.
    Advanced: A replica acknowledges Advance.
    Inquire: A locked replica asks the writer for its decision.
