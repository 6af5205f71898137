- id: majorities
  title: Reading from a majority
  summary: Any two majorities share a replica, so a read always meets the last completed write.
  lesson: quorums-whom
  setup: Three replicas store 6 with a **timestamp** (ts), a version number. Clients must be able to write and read even if one crashes.
  stops:
    - everybody
    - everybody/problem:
        figure: [C1 "will write", C2 "will read"]
    - everybody/s1-s2: A majority, or **quorum**, replies, so C1 sends 7 with a higher timestamp, tagged with its name.
    - everybody/s1-s2-2: Two acknowledgments complete the write (w), whether S3 is dead or only slow.
    - half/restart-s3
    - half/submit-x
    - half/tell-c2: The highest timestamp wins, so C2 copies the 7 to S3 and reads (r) it.
    - half/intersect
  question: half
  notes:
    everybody/problem: 'Ask what “write to all, read from one” would do here. Under that rule, every added replica makes writes less available.'
  cover: half/intersect
  names: overlap, intersection, write quorum, majority quorum, quorum system, quorum-based, read operation, quorum
  phrases: read quorum, write quorum, overlap, intersect, version, timestamp, majority
  what-if:
    ask: What if S2 crashes too, and C2 reads again?
    before: [S2 "crashes?"]
    do: [crash S2, submit X? to C2, settle]
    outcome: One reply is no majority. C2 cannot know whether it is current, so the read waits.
    after: [Query C2 -> S1 S2, Reply S3 -> C2, C2 "needs 2 replies"]
    check: [C2 is waiting]
    repair:
      label: Restart S1
      do: [restart S1, fire retry of C2, settle]
      outcome: C2 asks again. S1 and S3 are a majority, so the read returns 7.
      after: [Reply S1 S3 -> C2 "7", C2 "reads 7"]
      check: [not C2 is waiting, C2 has read 7]

- id: cap
  title: 'CAP: answer or wait?'
  summary: During a partition, a replicated value cannot be both always available and always up to date.
  lesson: quorums-cap
  setup: Three replicas store 6, with a timestamp (ts). If a **partition** cuts S1 and its client off, should S1 wait or answer?
  stops:
    - anyway
    - anyway/write: Let one replica suffice. C2 writes (w) 7 with its own new timestamp, and S1 hears nothing.
    - anyway/stale: C1 reads (r) the old 6. That violates **linearizability**, which forbids missing a completed write.
    - theorem
    - theorem/statement: 'The **CAP theorem**: during a partition, a store must give up linearizability (**consistency**) or always answering (**availability**).'
  question: write-all
  notes:
    theorem/same-view: 'Cover the titles and results of both runs, and ask the class which run is which.'
  cover: anyway/stale
  names: CAP, CAP theorem, linearizability
  phrases: partition, availability, consistency, partition tolerance, Brewer, proof, stale, replica
  what-if:
    start: [reset, partition S1 C1 | S2 S3 C2, submit X=7 to C2, settle, switch on RSW-MEET]
    ask: C2 has written 7 again. What if C1's read must hear from every replica?
    do: [submit X? to C1, settle]
    outcome: C1 waits as long as the partition lasts. It reads nothing stale, but has lost availability.
    after: [Query C1 -> S2 S3 "read", Reply S1 -> C1 "6", C1 "waits for S2 and S3"]
    check: [C2 has written 7, C1 is waiting, Linearizability]
    repair:
      label: Heal the network
      do: [heal, fire retry of C1, settle]
      outcome: C1 asks again, hears from every replica, and reads the new 7.
      after: [Reply S2 S3 -> C1 "7", C1 "reads 7"]
      check: [C1 has read 7, Linearizability]
