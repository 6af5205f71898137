# Corrections to false statements in the released editions of the lessons.
# Each is added to every passage that has one of its quotes, so a quote must occur only in false passages.

- quotes:
    - for a rival, so there is one winner
  correction: Requiring a majority gives an election at most one winner. If the votes split, nobody wins, and another election follows.

- quotes:
    - A higher term means more recent information
  correction: A higher term only means a later election. A server can reach a high term by losing elections, while its log is out of date.

- quotes:
    - more than half have it. From here on it is a promise
  correction: Copies on a majority commit a command only if they are made in the term that created it. Otherwise it can still be overwritten, until a later entry is committed.

- quotes:
    - the timeout exceeds the bound. W1 is right from then on
    - The timeout eventually exceeds the bound, but W1
    - eventually exceeds it, and the mistakes stop
  correction: A timeout above the bound on delays is not enough. The mistakes stop once it exceeds the longest gap between heartbeats, which can be their interval plus that bound.

- quotes:
    - A timeout cannot distinguish a crashed process from a slow process
  correction: A timeout cannot tell a crash from slowness if no bound on delays is known. With known bounds on message delays and processing time, and no lost messages, it can.

- quotes:
    - Timeouts detect every crash. Avoiding false suspicions
  correction: Timeouts detect every lasting crash. A process that restarts before the timeout expires may never be suspected.

- quotes:
    - showed how to defeat any. Take a bivalent
    - showed how to defeat any. Their key lemma
    - showed how to defeat any. Some initial configuration
    - Every deterministic algorithm has a bivalent start
    - No deterministic algorithm always terminates
  correction: FLP does not apply to every algorithm. It applies to safe, deterministic consensus algorithms that must tolerate one crash while message delays have no bound.

- quotes:
    - are always safe, and make progress once delays are bounded
  correction: Bounded delays are not enough for progress. Paxos and Raft also need a majority of servers that are running and can reach each other.

- quotes:
    - costs an election. Timeouts affect liveness, never safety
  correction: Election timeouts never affect the safety of Raft's log, but other timers can affect safety. A leader that answers reads until a lease expires can return stale values if its clock runs slow.

- quotes:
    - and a multicast can be delivered after one message delay
  correction: One message delay is enough for a FIFO or causal multicast. A totally ordered multicast generally takes longer, because the members must also learn its position.

- quotes:
    - grants it to the first candidate that asks
    - First come, first served.
  correction: Asking first is not enough in Raft. A server grants its vote to the first candidate whose log is not behind its own.

- quotes:
    - Its last entry came from a later leader, which had the committed
  correction: A log can end in a higher term than a committed entry and still lack it. The argument needs a term above the one in which the entry was committed, which can be later than the entry's own.

- quotes:
    - x is on two of three, and S1 commits it
  correction: The entry x was committed as soon as S2 stored it, because a majority then held it in its own term. The late reply only tells S1 so.

- quotes:
    - During its lease no other leader can exist
    - until it ends, no other leader can exist
  correction: A lease rules out a new leader only under assumptions. The clocks must run at nearly the same rate, and no server may vote early, even after a restart or for a leadership transfer.

- quotes:
    - so again any two quorums intersect
    - two disjoint quorums now? We check the time before and after
  correction: This argument holds only for one membership change at a time. A leader may start the next change only after the previous one is complete.

- quotes:
    - That is what the proofs of Election Safety and Leader Completeness need
  correction: This proves only Election Safety, because an earlier commit and a later election may share no server. Leader Completeness holds because committing the joint entry also puts every earlier entry on a majority of the new configuration.

- quotes:
    - Two of the old three and three of the new five share
    - two of the old three and three of the new five are
  correction: Two of the old three servers and three of the new five may overlap. The danger is that they need not.

- quotes:
    - CockroachDB uses joint consensus in this way
  correction: CockroachDB uses a variant of joint consensus. Its servers switch to a configuration when they apply its entry, whereas these servers switch as soon as they store it.

- quotes:
    - These servers run basic Raft. Cause the outage yourself
    - At Cloudflare, etcd accepted no writes until the switch recovered
  correction: This run does not reproduce Cloudflare's outage. Unlike basic Raft, etcd withstands a link that stays cut, although a link that comes and goes can still cause repeated elections.

- quotes:
    - With PreVote, a server cannot depose a leader whose heartbeats
    - PreVote keeps a rejoining server from deposing a healthy leader
  correction: PreVote keeps a server from raising its term, provided that a majority is unreachable or refuses because it still hears the leader. A server whose term is already higher can still depose the leader.

- quotes:
    - cannot depose it through the others
  correction: Leader stickiness works only at servers that still hear the leader. One that has stopped hearing it adopts the candidate's higher term, and can pass that term on to the leader.

- quotes:
    - Only the storage can stop a late write, so it must know
  correction: The picture shows the servers that granted the lock also checking the tokens. In practice, a separate storage system checks them, and the lock service never sees the writes.

- quotes:
    - Dynamo lets operators set them
  correction: Dynamo's quorums need not intersect, whatever their sizes. It uses the first nodes that it can reach, so during a failure a read can miss a completed write.

- quotes:
    - so that successive quorum reads never go back in time
  correction: Cassandra's read repair only keeps quorum reads from returning to a lower timestamp. Its timestamps come from clocks, so a later write can lose to an earlier one, and it is still not linearizable.

- quotes:
    - with each write before its reads
  correction: Reads with the same timestamp must also be sorted, in the order of their calls. Otherwise the resulting order need not respect real time.

- quotes:
    - Smaller quorums spread the load
    - Smaller groups mean less work
  correction: Small quorums alone do not spread the load. They must also use the replicas evenly, because a replica that is in every quorum takes part in every operation.

- quotes:
    - A protocol can choose who waits, but somebody must
    - S1 would miss no write, but only because
  correction: With writes to all three replicas, S1 misses no completed write, but reads from one replica are still not linearizable. One read may see an unfinished write and a later one miss it, unless some reads wait too.

- quotes:
    - A causal store can answer on both sides of a partition
    - of a partition can converge and respect causality
  correction: A store that answers during a partition can be causal if each client keeps to one replica. That alone does not make the replicas converge, because they must also resolve conflicting writes in the same way.

- quotes:
    - Unless it has promised higher, an acceptor accepts.
  correction: An acceptor that accepts ballot n must also raise its promise to n. Otherwise a late Accept from a lower ballot could overwrite its vote, and a second value could be chosen.

- quotes:
    - may already be chosen, so the proposer adopts it
  correction: A proposer may not adopt just any reported value. If the promises report several, it must adopt the one with the highest ballot.

- quotes:
    - The owl cannot be chosen, since P2
    - Ballot 2 ruled out the owl
  correction: The owl has failed only in ballot 1, and a later ballot could still choose it. Had P3 heard from a majority without A4, it would have adopted the owl.

- quotes:
    - Ballot numbers must be unique for safety
  correction: Safety requires that each ballot carries only one value. Unique numbers are one way to ensure that, but proposers can share numbers if only one of them can collect a majority of promises for each.

- quotes:
    - Accepting ballot n must also count as promising n
  correction: Accepting must count as promising if an acceptor stores its latest proposal, as ours does. An acceptor that always keeps its highest accepted proposal is safe without that rule.

- quotes:
    - once a majority of replicas has logged it. Imagine
  correction: A majority commits a request only by logging it in the same view. Copies from different views do not count together.

- quotes:
    - Raft, Multi-Paxos and VR tolerate the same crashes
  correction: All three carry on while a minority is down, but they do not tolerate the same crashes. Raft and Multi-Paxos also recover after every server has rebooted, which VR does only if it too writes its state to disk.

- quotes:
    - It takes 3f + 1 servers to bear f liars
    - Tolerating f Byzantine faults takes 3f + 1 replicas
    - Three replicas cannot tolerate one Byzantine fault
    - One Byzantine fault defeats three replicas, but not four
    - So f faults take 3f + 1
  correction: This limit on Byzantine faults assumes that no bound on message delays is known. With a known bound and signed messages, fewer replicas are enough.

- quotes:
    - PBFT is safe whatever the delays, and makes progress
  correction: PBFT guarantees safety and progress only while at most f of its 3f + 1 replicas are faulty.

- quotes:
    - so it always contains the certificate
    - so one of those f + 1 supplies its certificate
  correction: A replica discards its certificates at a stable checkpoint. So V contains either a certificate for the committed request or a stable checkpoint that covers it.

- quotes:
    - No replica can be trusted to count for the others
  correction: Sending each vote to every replica is PBFT's choice, and not a necessity. If votes are signed, one replica can collect them and forward them as a certificate, which it cannot forge.

- quotes:
    - The others check the proof with a single hash and append it
    - a slow link is the same as a partition
  correction: Real miners also relay the blocks that they adopt, which this edition leaves out. One slow or broken link therefore does not separate two miners, as long as another path connects them.

- quotes:
    - That is exactly when the commit rule lets a leader commit
  correction: S2 is shut out once a majority of logs end in a later term than its own. Their last entries need not be the same, or committed. Committing an entry from a later term is one way to guarantee such a majority.

- quotes:
    - The checker counts an entry as committed only once
    - the checker reports that Leader Completeness is violated on the right
  correction: The checker now counts an entry as committed once a majority has stored it in its own term. It therefore reports the violation as soon as S3 is elected.

- quotes:
    - top row
    - Committed row
  correction: The logs no longer have a separate row of committed entries. Green lies behind each copy of a committed entry instead.

- quotes:
    - lies in the large numbers
  correction: An entry’s term is now the small number in its corner.

- quotes:
    - so there you may start the replacement first
  correction: A replacement may start first only at a new address. At the dead server's address it could vote in that server's place, so remove the old peer first.

- quotes:
    - so by default a wiped server comes back with a new one
  correction: Letting even one wiped Consul server rejoin can lose acknowledged writes, because it can vote in its old peer's place. Remove the old peer, wait until list-peers no longer shows it, and only then start the server.

- quotes:
    - and know each other only by the old ones, it takes the recovery
    - 'If a majority has moved, it takes '
  correction: A recovery can lose writes although every disk is intact, so it is the last resort. First make the servers reachable at their old addresses again, which loses nothing, and then move one at a time.

- quotes:
    - The restored cluster has a new ID, so it ignores old members
  correction: With the old addresses and token, the restored cluster keeps its ID, so an old member can rejoin with different data. Restore with a new --initial-cluster-token.

- quotes:
    - Save a snapshot from each survivor
    - to a survivor that is still running, or use
  correction: Save the snapshot before you restart a survivor, because one that restarts without a quorum may not give one. In etcd, you can then copy its file member/snap/db, and restore that with --skip-hash-check, but the copy can lack the latest writes.

- quotes:
    - so keep one cluster, and add the other servers to it
    - Stop it, and add it as a new member if you need it
  correction: A server joins only with an empty data directory, so whatever was written to its own cluster is lost. Back that up first.
