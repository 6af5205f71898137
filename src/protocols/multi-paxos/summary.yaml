# What the summary page cannot derive. Messages are listed by display name, in reading order.
multi-paxos:
  purpose: Replicates a log with one instance of Paxos per slot. A stable leader runs phase 1 only once.
  faults: Servers may crash and restart with their persistent state. A cluster of 2f + 1 stays available with f down. No server is Byzantine.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs a single leader that can exchange messages with a majority before their timers expire.
  messages:
    Prepare: A candidate asks the servers to promise its ballot, and to report what they have accepted from a given slot on.
    Promise: A server promises the ballot, and reports what it has accepted in those slots.
    Accept: The leader proposes a command for a slot, and gives its first unchosen slot.
    Accepted: A server reports that it accepted that proposal.
    Nack: An acceptor rejects a ballot, and names the highest one that it has promised.
    Heartbeat: The leader announces its ballot and its first unchosen slot.
    Learn: A server requests the chosen values of slots that it lacks.
    Decided: Carries chosen values.
    Request: A client submits a command with its request number.
    Reply: A server returns the result, or redirects the client to the leader.
