- id: paxos-phases
  title: The phases of Paxos
  summary: Prepare, Promise, Accept and Accepted choose a value before anybody knows it.
  lesson: paxos-four-phases
  setup: 'Paxos chooses one value, here a pet. **Proposers** suggest, a majority of **acceptors** decides, and a **learner** wants the result.'
  stops:
    - cat/roles
    - cat/split-vote: Without Paxos, a plain vote can split. Each try has a **ballot** number, as in `cat @ 1`.
    - howdy
    - howdy/propose-cat:
        headline: Start afresh with Paxos. In **phase 1**, P1 opens ballot 1 with a **Prepare**, which names no pet.
        figure: [Prepare from P1]
    - howdy/promises: Each acceptor **promises** to reject all lower ballots, and reports its latest vote. None has voted yet.
    - accepted
    - accepted/ask-accepted: P1 would have to adopt a reported pet. With none, **phase 2** sends its cat in an **Accept**.
    - again/algorithm:
        headline: Each phase is one round trip. The first finds a safe value, and the second writes it.
        figure:
          - start reset
          - run propose cat by P1 then settle "One ballot"
          - Prepare from P1 "phase 1"
          - Promise to P1 "phase 1"
          - Accept from P1 "phase 2"
          - Accepted to P1 "phase 2"
  question: accepted
  notes:
    accepted/deliver-accept-2: 'Point at A1 and A2, then at L1. Everyone in the room knows the decision, and no node does.'
  cover: accepted/learn
  names: basic Paxos, Paxos algorithm, Paxos protocol, phase 2, phase 2b, accept phase, two phases, synod protocol
  phrases: prepare, promise, accept, majority, phase 1, phase 2, acceptor, send
  what-if:
    attributes: focus=sequence show=network
    start: [reset]
    ask: Start again. What if the acceptor A3 has crashed?
    before: [A3 "crashes?"]
    do: [crash A3, propose cat by P1, settle]
    outcome: A1 and A2 are a majority, so both phases complete without A3.
    after: [Promise A1 A2 -> P1 "2 promises", Accepted A1 A2 -> P1 "2 votes"]
    check: [A3 is down, cat is chosen, P1 knows cat]

- id: adopting-a-value
  title: A second proposer
  summary: A proposer must adopt the value of the highest ballot that is reported to it, because that value may already be chosen.
  lesson: paxos-four-phases
  setup: Paxos picks one pet, in numbered **ballots**. A majority of **acceptors** votes for P1's cat (`cat @ 1`), so it is **chosen**.
  stops:
    - promise/crash-p1:
        figure: [Accept P1 -> A1 A2]
    - promise/deliver-prepare:
        headline: Another **proposer**, P2, sends **Prepare**. A2's **Promise** reports the cat, but suppose that P2 proposes a dog.
        figure: [Promise A2 A3 -> P2]
    - promise/two-pets
    - bound/ask-bound:
        headline: Start again, with a correct P2 that wants a dog. This time, only A2 accepted the cat.
        figure: [view of P2, Promise A2 A3 -> P2]
    - bound/adopt
    - bound/overlap
    - forbids/attack: So far, a Promise only reports. Now P2 proposes a dog unless it hears of a cat.
    - forbids/rejected
    - forbids/leftover: 'If reports differ, the highest ballot counts: a dog in ballot 2 proves that ballot 1 failed.'
  show: [network]
  question: bound
  notes:
    bound/adopt: 'Students often object that the cat was obviously not chosen. Point at the dimmed row: P2 has no reply from A1.'
  cover: promise/deliver-prepare
  names: already chosen, conflicting choices, Paxos is safe, Paxos safety, Paxos example, proposer failure, proposer crash, P2c, adopt, value selection, choosing a value
  phrases: already chosen, previous value, highest numbered, same value, new proposer, existing value, already accepted, adopt, chosen, previously accepted, highest ballot, re-propose, highest proposal
  gives-away: promise not to, promise never, promise to reject, reject old, block older, not to accept, reject lower
  what-if:
    start: [reset, propose cat by P1, prepare P1 with A1 A2 A3, accept P1 with A2, crash P1, drop all]
    ask: Start again, so only A2 has the cat. What if P2 hears from A1 and A3 instead?
    before: [A2 "only vote"]
    do: [propose dog by P2, drop Prepare P2->A2, prepare P2 with A1 A3, accept P2 with A1 A3, drop all]
    outcome: A majority reports nothing, so ballot 1 chose nothing. P2 is free to propose its dog.
    after: [Promise A1 A3 -> P2]
    check: [dog is chosen, not cat is chosen, Agreement]

- id: dueling-proposers
  title: Dueling proposers
  summary: Two proposers can preempt each other forever, which is safe, but Paxos finishes only if one of them is left alone for long enough.
  lesson: paxos-duel
  setup: Paxos **proposers** compete to pick a pet. An **acceptor** that has promised one numbered attempt, or **ballot**, rejects all lower ones.
  stops:
    - three/problem
    - three/propose-cat:
        headline: Once a majority has promised ballot 1, P1 asks the acceptors to accept its cat.
        figure: [Accept from P1]
    - three/propose-dog:
        figure:
          - 'Accept P1 -> A1 "slow"'
          - Prepare from P2
    - three/run-until:
        headline: The acceptors have promised ballot 2, so they reject the cat. Ballot 2 **preempts** ballot 1.
        figure:
          - Nack to P1
    - again/attack
    - again/run-until-2:
        headline: Each ballot spoils the one before. This **livelock** can last forever, so Paxos cannot guarantee **termination**.
        figure:
          - Prepare P2 -> A2
          - Nack A2 -> P1
    - again/answer-fix
    - leader/back-off:
        headline: 'Instead, P1 pauses for a random time, and the dog is chosen in ballot 4: `dog @ 4`.'
        figure: [Accept from P2, P1 "pauses"]
  question: fix
  why: The promise would become a lock, which a crashed proposer never releases. An acceptor cannot tell a crashed proposer from a slow one, so it would wait forever.
  notes:
    again/run-until-2: 'Ask which property the livelock violates. It is termination: a run that chooses nothing is still safe.'
  cover: again/run-until-2
  names: liveness, livelock, dueling, duelling, competing proposers, progress, termination
  phrases: livelock, dueling, duelling, competing, randomized, backoff, distinguished proposer, forever, race, FLP, two proposers, preempt, keep issuing, higher, no value
  gives-away: livelock, dueling, duelling, competing proposers, preempt, keep issuing
  what-if:
    ask: The dog is chosen. What if P1 returns with an even higher ballot?
    before: [P1 "still wants a cat"]
    do: [drop all, retry P1, prepare P1 with A1 A2 A3, accept P1 with A1 A2 A3]
    outcome: The promises report the dog, so P1 proposes it too. Duels cost time, but never safety.
    after:
      - Promise A1 -> P1
      - Accept P1 -> A2 A3
    check: [P1 proposes dog, dog is chosen at 5, Agreement]

- id: multi-paxos
  title: From one value to a log
  summary: A Multi-Paxos leader runs phase 1 once for all slots, and its successor completes what it left open.
  lesson: paxos-multi
  setup: '**Multi-Paxos** builds a log of commands by running one instance of Paxos for each **slot**.'
  stops:
    - list/start
    - once
    - once/ask-once: Phase 1's **Prepare** carries no value, so S1 sends one, with one **ballot** number, for all slots.
    - once/elect-s1: The promises report no accepted command in any slot. S1 now leads, and says so with **heartbeats** (♥).
    - once/write-x: While S1 leads, each command needs only the **Accept** of phase 2, and so one round trip.
    - ahead/write-z
    - ahead/accept-3
    - kept
    - kept/elect-s2: S2 keeps both reported commands, and fills the gap with a **no-op**, which does nothing.
    - kept/ask-kept: S1 is cut off. S2 runs phase 1, and must keep whatever may already be chosen.
  question: kept
  notes:
    once/elect-s1: 'Ask which of the four message types of Paxos depend on the new command.'
    kept/ask-kept: 'Cover the row of S1. The other two show one vote each for slots 3 and 5, which may therefore be chosen, and none for slot 4.'
  cover: kept/elect-s2
  names: Multi-Paxos, MultiPaxos, eliminating prepares, stable leader, multi-decree
  phrases: slot, instance, log, leader, no-op, gap, skip, prepare
  what-if:
    attributes: focus=logs show=network
    start: [heal]
    ask: What if the old leader, S1, returns with `A=4` in slot 4?
    before:
      - entry 4 of S1 "A=4 in ballot 1"
      - entry 4 of S2 S3
    do: [rep S1 -> S2]
    outcome: The others have promised ballot 2, so S1's Accept is rejected and the no-op stays.
    after:
      - Accept S1 -> S2 "ballot 1"
      - 'messages S2 -> S1 "no: promised 2"'
      - S1 "steps down"
      - entry 4 of S2 S3
    check: [S2 refused S1, S1 is follower, slot 4 of S2 is NOOP, Agreement]
