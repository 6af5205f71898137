- question: |
    Each line shows the terms of the entries in one or two logs. Can they occur in Raft? Give a reason or a run.

    | Case | S1 | S2 |
    |---|---|---|
    | a | 1, 1, 3, 2 | |
    | b | 1, 1, 2, 2 | 1, 2, 2 |
    | c | 1, 1, 1, 1 | 1, 3 |
    | d | 1, 2, 3 | 1, 1, 1, 3 |
  answer: |
    (a) No: terms never decrease along a log.

    (b) No: both have entry 3 from term 2, so by Log Matching they must agree at index 2.

    (c) Yes: S1 leads term 1 and is isolated after replicating one entry. Term 2 has a split vote, and S2 wins term 3 and appends an entry.

    (d) No: term 3 has one leader, whose log only grows while it leads. By Log Matching, that log begins with both 1, 2, 3 and 1, 1, 1, 3, which is impossible.
  steps: [raft-replication/grown, raft-log-repair/induction]
  reasoned: That the other three cases cannot occur is a statement about all runs.
  runs:
    - protocol: raft
      nodes: [S1, S2, S3]
      script: |
        "S1 leads term 1 and is isolated after replicating one entry."
        > elect S1 then write a to S1 then settle then partition S1 | S2 S3
        > write b to S1 then write c to S1 then write d to S1 then settle
        ? log of S1 is 1 1 1 1
        "Term 2 has a split vote, and S2 wins term 3 and appends an entry."
        > timeout S2 then timeout S3 then settle then elect S2 then write e to S2
        ? term 2 has no leader and log of S2 is 1 3 and log of S1 is 1 1 1 1

- question: |
    A follower handles AppendEntries as follows. Indexes start at 1, and `log[0]` is a dummy entry from term 0. Find the bug, and give a run of three servers in which it loses a committed entry.

    ```text
    if m.term < currentTerm: return reject
    adopt m.term if it is higher; restart the timer
    if m.prevLogIndex > lastIndex(log): return reject
    if log[m.prevLogIndex].term != m.prevLogTerm: return reject
    log = log[0 .. m.prevLogIndex] + m.entries
    save the log; update commitIndex; return success
    ```
  answer: |
    The fifth line truncates the log even if nothing conflicts.

    S1 sends S2 a message with `a`, and then one with `a` and `b`. The second arrives first. S2 acknowledges both entries, and S1 commits them. The first message then passes the check and removes `b` from S2. S1 crashes, and S2 and S3 elect a leader without `b`, which violates Leader Completeness.

    A follower may delete only from the first entry that has the same index as a new one but a different term.
  steps: [raft-replication/late, raft-log-repair/algorithm]
  runs:
    - protocol: raft
      nodes: [S1, S2, S3]
      script: |
        "The second arrives first. S2 acknowledges both entries, and S1 commits them."
        > switch off SW-TRUNC-ALWAYS
        > both: elect S1 with S2 then drop all then write a to S1 then write b to S1
        > both: deliver last AppendEntries S1->S2 then deliver AppendEntriesReply S2->S1
        ? commands of S2 are a b and commitIndex of S1 is 2
        "The first message then passes the check and removes `b` from S2."
        > both: deliver AppendEntries S1->S2
        ? commands of S2 are a
        "S1 crashes, and S2 and S3 elect a leader without `b`, which violates Leader Completeness."
        > both: drop all then crash S1 then elect S2 with S3
        ? S2 is leader and Leader completeness is violated
        "A follower may delete only from the first entry that has the same index as a new one but a different term."
        ? beside: S2 is leader and commands of S2 are a b

- question: |
    Five servers have logs with these terms. S1 has just won term 4 and has copied its entry 2 to S3.

    | S1 | S2 | S3 | S4 | S5 |
    |---|---|---|---|---|
    | 1, 2 | 1, 2 | 1, 2 | 1 | 1, 3 |

    May S1 apply entry 2? If not, show what could go wrong, and say what S1 must do first and why that is enough.
  answer: |
    No. If S1 crashes, S5 can win a later term with the votes of S2, S3 and S4, because its last term, 3, is higher than theirs. It then overwrites entry 2, and applies a different command at that index.

    S1 must first replicate an entry from term 4, such as a no-op, on a majority. Every later candidate needs a vote from that majority, so its log must contain that entry, or end with one from a later leader, which by induction had it. By Log Matching, it then contains entry 2 as well.
  steps: [raft-figure-8/trap, raft-figure-8/why, raft-figure-8/ending]
  runs:
    - protocol: raft
      nodes: [S1, S2, S3, S4, S5]
      script: |
        "S1 has just won term 4 and has copied its entry 2 to S3."
        > both: elect S1 then write a to S1 then settle then crash S1 then restart S1
        > both: elect S1 then drop all then write b to S1 then replicate S1 -> S2 then drop all then crash S1
        > both: elect S5 with S3 S4 then drop all then write c to S5 then drop all then crash S5
        > both: restart S1 then elect S1 then elect S1 with S2 S3 then drop all then replicate S1 -> S3 then drop all
        ? leader of term 4 is S1 and log of S1 S2 S3 is 1 2 and log of S4 is 1 and log of S5 is 1 3
        "If S1 crashes, S5 can win a later term with the votes of S2, S3 and S4"
        > crash S1 then restart S5 then elect S5 then elect S5
        ? S5 is leader and S2 voted for S5 and S3 voted for S5 and S4 voted for S5
        "It then overwrites entry 2, and applies a different command at that index."
        > write d to S5 then settle
        ? entry 2 of S2 S3 is c and lastApplied of S5 is 3
        "S1 must first replicate an entry from term 4, such as a no-op, on a majority."
        > beside: write e to S1 then replicate S1 -> S2 then replicate S1 -> S3 then drop all
        ? beside: lastApplied of S1 is 3
        "Every later candidate needs a vote from that majority, so its log must contain that entry"
        > beside: crash S1 then restart S5 then elect S5 then elect S5
        ? beside: leaders are 0 and not electable S4 and not electable S5

- question: |
    S1 leads term 1 of five servers. S2 and S3 store its entry `x`, but their acknowledgments are delayed. Meanwhile S3 wins term 2 with the votes of S4 and S5, and S1 does not find out. Then the two acknowledgments reach S1.

    Does S1 apply `x`, and is that safe? What would be different if S3 had started its election before `x` reached it?
  answer: |
    S1 applies `x`, because the acknowledgments are from term 1, which is still its current term. That is safe although S1 has been replaced: a majority stored `x` during term 1, so it was already committed. Neither S4 nor S5 can win an election without it, and S3 has it.

    If S3 had already been in term 2, it would have rejected `x`, and its reply would have made S1 step down. Each server either stores the entry first and then refuses candidates that lack it, or enters the new term first and then rejects the old leader.
  steps: [raft-one-leader/mended, raft-replication/enough, raft-best-leader/s2]
  runs:
    - protocol: raft
      nodes: [S1, S2, S3, S4, S5]
      script: |
        "S2 and S3 store its entry `x`, but their acknowledgments are delayed."
        > both: elect S1 then settle then write x to S1 then drop AppendEntries S1->S4 then drop AppendEntries S1->S5
        > deliver AppendEntries S1->S2 then deliver AppendEntries S1->S3
        > delay AppendEntriesReply S2->S1 by 80ms then delay AppendEntriesReply S3->S1 by 80ms
        > elect S3 with S4 S5 then drop all AppendEntries
        ? leader of term 2 is S3 and S1 is leader and commitIndex of S1 is 0
        "S1 applies `x`, because the acknowledgments are from term 1"
        > settle
        ? lastApplied of S1 is 1 and leaders are 2
        "Neither S4 nor S5 can win an election without it, and S3 has it."
        ? not electable S4 and not electable S5 and commands of S3 are x
        "it would have rejected `x`, and its reply would have made S1 step down"
        > beside: timeout S3 then deliver AppendEntries S1->S3 then deliver AppendEntriesReply S3->S1
        ? beside: S3 rejected S1 because term and S1 is follower and lastApplied of S1 is 0

- question: |
    To make a key-value service faster, a developer proposes two changes. For each, give a run that goes wrong, and the cheapest fix that does not rely on clocks.

    1. Keep `votedFor` in memory only, since `currentTerm` and the log are on disk.
    2. Let the leader answer reads directly from its state machine.
  answer: |
    1. Of three servers, S3 votes for S1 in term 5, restarts, and votes for S2 in term 5. The term has two leaders, which can create different entries with the same index and term. A server must save its vote before it replies.
    2. A partition isolates the leader. The others elect a successor, which completes a write. A later read at the old leader returns the old value, which is not linearizable. With ReadIndex, the leader first commits an entry of its term, notes `commitIndex`, confirms its leadership with a new round of heartbeats, and answers once it has applied that index.
  steps: [raft-one-leader/disk, raft-reading/stale, raft-reading/noop]
  runs:
    - protocol: raft
      nodes: [S1, S2, S3]
      script: |
        "S3 votes for S1 in term 5, restarts, and votes for S2 in term 5. The term has two leaders"
        > switch off SW-VOTE-DISK
        > both: given S1 S2 S3 follower term 4 :
        > both: elect S1 with S3 then drop all then crash S3 then restart S3 then elect S2 with S3
        ? term of every node is 5 and leaders are 2 and Election safety is violated
        "A server must save its vote before it replies."
        ? beside: S3 voted for S1 and leaders are 1
    - protocol: raft
      nodes: [S1, S2, S3, C1, C2]
      options: { reads: read-index }
      script: |
        "The others elect a successor, which completes a write. A later read at the old leader returns the old value"
        > switch off SW-READ-CONFIRM
        > both: elect S1 then settle then ask C1 to write x=1 at S1 then settle then partition S1 C2 | S2 S3 C1
        > both: elect S2 then settle then ask C1 to write x=2 at S2 then settle then ask C2 to read x at S1 then settle
        ? reply to C1 is x=2 and reply to C2 is x=1 and No stale reads is violated
        "confirms its leadership with a new round of heartbeats"
        ? beside: C2 waits for a reply

- question: |
    A cluster changes from the servers A, B and C to A, B, C, D and E. Show how a direct switch can give one term two leaders. Which votes does a candidate need under joint consensus, and why is each phase safe?
  answer: |
    The new configuration reaches C, D and E first. A wins with B, two of the old three, while E wins the same term with C and D, three of the new five.

    Under `C_old,new`, a candidate needs two of A, B and C, and also three of all five. Until that entry is committed, every server uses `C_old` or `C_old,new`, and both require an old majority. Afterward no server without it can be elected, so every leader uses `C_old,new` or `C_new`, and both require a new majority. In each phase, any two quorums intersect. Entries from the first phase survive into the second, because committing the joint entry puts every earlier entry on a new majority.
  steps: [raft-membership/stride, raft-membership/joint, raft-membership/overlap]
  runs:
    - protocol: raft
      nodes: [S1, S2, S3, S4, S5]
      options: { voters: 3, catchUp: false }
      script: |
        "The new configuration reaches C, D and E first."
        > switch off SW-JOINT
        > both: elect S3 then settle then partition S1 S2 | S3 S4 S5
        > both: change members to S1 S2 S3 S4 S5 at S3 then settle
        ? members of S1 S2 are S1 S2 S3 and members of S3 S4 S5 are S1 S2 S3 S4 S5
        "A wins with B, two of the old three, while E wins the same term with C and D, three of the new five."
        > both: elect S1 then elect S5
        ? S1 is leader and S5 is leader and term of every node is 2 and Election safety is violated
        "Under `C_old,new`, a candidate needs two of A, B and C, and also three of all five."
        ? beside: votes of S5 are 3 and S5 is candidate and leaders are 1
    - protocol: raft
      nodes: [S1, S2, S3, S4, S5]
      options: { voters: 3, catchUp: false }
      script: |
        "committing the joint entry puts every earlier entry on a new majority"
        > crash S3 then elect S1 then settle then write e to S1 then settle
        ? commitIndex of S1 is 1 and log of S3 S4 S5 is nothing
        > change members to S1 S2 S3 S4 S5 at S1 then run until commitIndex of S1 is 2
        ? entry 1 of S1 S2 S4 is e
