# What the summary page cannot derive. Messages are listed by display name, in reading order.
tangaroa:
  purpose: An attempt to make Raft tolerate Byzantine faults. It is neither safe nor live, and is studied for its flaws.
  faults: Designed for f Byzantine servers out of 3f + 1, with unforgeable signatures. With the rules of its authors' implementation, it can fail even if no server is Byzantine.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost.
  liveness: Not guaranteed. Faulty candidates can keep winning elections, and a stale leader can block them.
  messages:
    RequestVote: A candidate requests a vote, giving its term and its last entry's term and index.
    Vote: A server's signed vote for a candidate in a term.
    AppendEntries: The leader sends entries, the preceding incremental hash and the votes that elected it.
    Ack: A server broadcasts a signed index and incremental hash of its log.
    Mismatch: A follower reports that its log does not match the leader's.
    ClientRequest: A client submits a signed command. Repeating it serves as a complaint about the leader.
    Relay: A server forwards a client's request to the leader.
    ClientReply: A server returns the result. The client waits for f + 1 that match.
