# What the summary page cannot derive. Messages are listed by display name, in reading order.
pbft:
  purpose: Replicates a deterministic service although some replicas, including the primary, may behave arbitrarily.
  faults: At most f of n ≥ 3f + 1 replicas are Byzantine. They may collude, but cannot forge a correct node's signature. With n = 3f + 1, a quorum is 2f + 1.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs retransmitted messages between correct nodes to arrive eventually, with delays that do not keep outgrowing the timeouts.
  messages:
    REQUEST: A client submits a signed operation with its timestamp.
    PRE-PREPARE: The primary of view v assigns sequence number n to the request with digest d.
    PREPARE: A backup announces to all replicas that it accepted (v, n, d).
    COMMIT: A replica announces to all others that it is prepared for (v, n, d).
    REPLY: A replica returns the result. The client waits for f + 1 that match.
    RELAY: A backup forwards a client's request to the primary.
    CHECKPOINT: A replica announces the digest of its state at a sequence number.
    VIEW-CHANGE: A replica moves to a new view, with its stable checkpoint and prepared certificates.
    NEW-VIEW: The new primary sends a quorum of VIEW-CHANGE messages, and the PRE-PREPAREs that follow from them.
    STATUS: A replica that has fallen behind asks the others to resend what it missed.
    READ-ONLY: A client sends a read directly to all replicas.
    TENTATIVE-REPLY: A replica returns a result without waiting for a commit. The client needs matching replies from a quorum.
