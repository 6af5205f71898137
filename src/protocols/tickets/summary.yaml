# What the summary page cannot derive. Messages are listed by display name, in reading order.
tickets:
  purpose: Illustrates state machine replication. One fixed machine orders the requests, and all execute them in that order.
  faults: Machines may crash and restart with their state. The machine that orders requests is never replaced.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs the machine that orders requests to be running and reachable.
  messages:
    ClientRequest: A client submits a command with its request number.
    Forward: A machine passes a request to the one that orders them.
    Order: Carries requests with their position in the order.
    ClientReply: A machine returns the result.
