# What the summary page cannot derive. Messages are listed by display name, in reading order.
vr:
  purpose: Replicates a log through a primary, which the backups replace in a view change.
  faults: At most f of 2f + 1 replicas are crashed or recovering at a time. A crash erases a replica's log. No replica is Byzantine.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Only the optional read leases rely on clocks for safety.
  liveness: Needs f + 1 replicas that are not recovering and can exchange messages before their timers expire.
  messages:
    Request: A client submits a command with its request number.
    Prepare: The primary sends a request with the view-number, its op-number and the commit-number.
    PrepareOK: A backup acknowledges its log up to an op-number.
    Reply: Returns the result to the client, and names the primary.
    Commit: An idle primary announces its commit-number.
    StartViewChange: A replica announces that it is changing to a new view.
    DoViewChange: A replica sends the new primary its log, last normal view and commit-number.
    StartView: The new primary sends the log and commit-number of the new view.
    Recovery: A restarted replica requests the current state, with a nonce.
    RecoveryResponse: A replica returns the nonce and its view-number. The primary adds its log and commit-number.
    GetState: A lagging replica requests the entries that it lacks.
    NewState: Carries those entries and the commit-number.
    Lease: A backup grants the primary a read lease.
    StartEpoch: Announces a new configuration, with the log up to the reconfiguration.
    EpochStarted: A member of the new configuration confirms that it has that log.
