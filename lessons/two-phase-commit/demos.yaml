- id: two-phase-commit
  title: One crash in two-phase commit
  summary: A participant that has voted yes cannot decide alone, so two-phase commit blocks while its coordinator is down.
  lesson: two-phase-commit-blocks
  setup: A trip needs a flight, a hotel and a car. In **two-phase commit** (2PC), the **coordinator** C books all three or none.
  stops:
    - trip/problem
    - trip/begin: C sends **Prepare**, to ask each of the three databases, or **participants**, for its vote.
    - trip/deliver-prepare:
        headline: P1 and P2 lock their bookings and vote yes. They are **in doubt** until they learn the decision.
        figure: [Yes P1 P2 -> C]
    - trip/deliver-yes:
        headline: C commits only if all three vote yes. If a vote is no or late, it aborts.
        figure: [Yes P1 P2 -> C, C "aborts if P3 is late"]
    - gone/attack
    - gone/timeouts
    - gone/drop-all: So nobody may decide alone. Start again, with C crashing after the votes. Can the three decide together?
    - gone/p1-loses
  question: gone
  notes:
    trip/deliver-yes: 'Some students will expect a majority to suffice. Ask what P3 should do if its last car is gone.'
    gone/drop-all: 'Let the class argue for committing. Then cover C, and ask what else it could have logged.'
  cover: gone/p1-loses
  names: blocking, coordinator failure, coordinator fails, coordinator crash, two-phase commit, 2PC, termination protocol
  phrases: block, wait, crash, fail, voted yes, timeout, uncertain, forever
  gives-away: coordinator fails, coordinator crashes, coordinator failure, blocking protocol
  what-if:
    start: [reset, switch off TSW-HOPE, P2 votes no, begin, collect votes, drop all, crash C]
    ask: On the next trip, the hotel is full, and C crashes. What if participants commit on a timeout?
    before: [P1 "commits?", P2 "voted no"]
    do: [P1 times out]
    outcome: The customer gets a flight, but no hotel. Neither guess is safe.
    after: [P1 "flight booked", P2 "no hotel"]
    check: [P1 committed, P2 aborted, Agreement is violated]
