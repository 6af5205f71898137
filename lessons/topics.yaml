# The topics of the course, in order. A topic's folder has its id; `lessons` lists its files in order (without .md),
# core lessons first, and any others in the folder come after them. Those under `specialist` are off the course list.
- id: start
  title: Start here
  description: Five servers, and somebody keeps crashing them.
  objective: describe how a cluster survives crashes and partitions
- id: foundations
  title: Foundations
  description: Replication, failure detection, the consensus problem and its limits.
  objective: define consensus and explain why it is hard
  lessons:
    [
      two-machines,
      same-order,
      dead-or-slow,
      two-generals,
      consensus-problem,
      never-decides,
      leader-collects,
      rounds,
      flp-proof,
      process-groups,
    ]
- id: quorums
  title: Quorums
  description: You do not need every replica, as long as quorums intersect.
  objective: build a linearizable register from quorums
  lessons: [whom, linearizability, reading, cap, your-own, two-phases]
- id: raft
  title: Raft
  description: Leader election, log replication and the rules that keep them safe.
  objective: replicate a log despite crashes and partitions
  lessons:
    [
      one-leader,
      replication,
      log-repair,
      best-leader,
      figure-8,
      clients,
      reading,
      snapshots,
      membership,
      operations,
      six-followers,
      one-at-a-time,
      partial-partition,
      paused-leader,
      fencing,
      lost-write,
    ]
  specialist: [diverging-logs, why-every-rule]
- id: paxos
  title: Paxos
  description: Choosing one value despite competing proposers, and then a whole log.
  objective: explain why a chosen value never changes
  lessons: [four-phases, already-chosen, duel, multi-paxos, one-acceptor, dies-in-accept, two-leaders]
  specialist: [why-every-rule]
- id: vr
  title: Viewstamped Replication
  description: A primary, its backups, and view changes when the primary fails.
  objective: replace a primary without losing operations
  lessons: [primary, primary-fails, back-from-nothing, beside-raft]
  specialist: [faster, other-members, two-mistakes]
- id: two-phase-commit
  title: Two-phase commit
  description: Atomic commitment, and why a coordinator failure blocks it.
  objective: commit a transaction everywhere or nowhere
- id: generals
  title: The Byzantine generals
  description: Attack or retreat. Not both, please.
  objective: reach agreement despite traitors
  lessons: [camp, signed, shuttle, seven]
- id: pbft
  title: PBFT
  description: State machine replication that tolerates f Byzantine replicas out of 3f + 1.
  objective: replicate a service despite Byzantine faults
  lessons: [one-lies, overlap, three-phases, new-view, forgetting, cost]
  specialist: [faster]
- id: conclusion
  title: Conclusion
  description: What the protocols share, and which one suits which job.
  objective: judge a new protocol
- id: leaderless
  title: Byzantine Paxos
  description: Paxos for Byzantine faults, first with a leader and then with a virtual one.
  objective: replace the leader with a virtual leader
  lessons: [together]
  specialist: [from-paxos]
- id: tangaroa
  title: Tangaroa
  description: An attempt at a Byzantine fault-tolerant Raft, and where it fails.
  objective: find the flaws in a proposed protocol
  lessons: [can-raft, broken]
  specialist: [crash-faults]
- id: nakamoto
  title: Nakamoto consensus
  description: How Bitcoin agrees when anyone may join, and what that costs.
  objective: agree on a log without a list of members
