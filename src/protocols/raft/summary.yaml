# What the summary page cannot derive. Messages are listed by display name, in reading order.
raft:
  purpose: Replicates a log. An elected leader orders the commands and copies them to its followers.
  faults: Servers may crash and restart with their persistent state. A cluster of 2f + 1 stays available with f down. No server is Byzantine.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Only the optional read leases rely on clocks for safety.
  liveness: Needs a majority that can communicate, round trips much shorter than the election timeout, and failures that are rare by comparison.
  messages:
    RequestVote: A candidate requests a vote, giving its term, lastLogIndex and lastLogTerm.
    RequestVoteReply: A server returns its term and voteGranted.
    AppendEntries: The leader sends its term, prevLogIndex, prevLogTerm, entries and leaderCommit. Without entries it is a heartbeat.
    AppendEntriesReply: A follower returns its term and success, with the index that matches or, optionally, a hint about the conflict.
    ClientRequest: A client submits a command with its request number.
    ClientReply: A server returns the result, or redirects the client to the leader.
    InstallSnapshot: The leader sends a chunk of its snapshot, with lastIncludedIndex and lastIncludedTerm.
    InstallSnapshotReply: A follower reports how much of the snapshot it has.
    PreVote: A server asks whether it would get a vote, without changing any term.
    PreVoteReply: A server says whether it would grant that vote.
    TimeoutNow: The leader makes its intended successor start an election.
    ReadIndex: A follower asks the leader for the index at which it may serve a read.
    ReadIndexReply: The leader returns that index.
