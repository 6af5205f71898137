- id: lying-primary
  title: A primary that lies
  summary: Two quorums must share a correct replica. If f may lie, that takes quorums of 2f + 1 among 3f + 1.
  lesson: pbft-overlap
  setup: 'In PBFT’s first period, or **view**, the **primary** S1 orders the requests. But S1 is **Byzantine** (the dagger): it may lie.'
  stops:
    - stories/tell-c1:
        figure: [REQUEST from C1, REQUEST from C2, S1 "which comes first?"]
    - stories/wait-20ms
    - behind/ask-behind: A replica executes its request once enough replicas, a **quorum**, support it. It counts itself too.
    - behind/settle: The Byzantine S1 completes a quorum of two for each request, so the correct replicas disagree.
    - numbers/ask-numbers: So PBFT needs three of four. Two such quorums share a correct replica, which supports only one request.
  show: [network]
  question: behind
  notes:
    stories/wait-20ms: 'Have a student read out the two proposals. Neither looks suspicious alone.'
    behind/settle: 'Ask which rule S2 broke. It broke none: the quorum size is at fault.'
  cover: numbers/ask-numbers
  names: 3f+1, quorum, equivocation, how many replicas
  phrases: 3f+1, 2f+1, intersect, overlap, quorum, at least one, equivocate
  what-if:
    start:
      - reset
      - S4 becomes Byzantine and equivocates to S3 C2
      - S1 becomes Byzantine and equivocates to S3 C2
      - submit X=1 to C1
      - submit X=2 to C2
    ask: Start again with quorums of three. What if S4 lies together with S1?
    before: [REQUEST from C1, REQUEST from C2, S1 S4 "will support both"]
    do: [settle]
    outcome: The quorums share only faulty replicas, so S2 and S3 disagree. Four replicas tolerate just one fault.
    after: [COMMIT S1 S4 -> S2 "X=1", COMMIT S1 S4 -> S3 "X=2", S2 "executes X=1", S3 "executes X=2"]
    check: [machine of S2 has X=1, machine of S3 has X=2, Agreement is violated]

- id: pbft-phases
  title: The three phases of PBFT
  summary: Pre-prepare proposes an order, prepare fixes it within a view, and commit makes it outlast the primary.
  lesson: pbft-three-phases
  setup: Four replicas agree on a request's position in three phases, and then execute it. One may lie, and any three are a **quorum**.
  stops:
    - order/tell-c1:
        figure: [REQUEST from C1, S1 "primary of view 0"]
    - order/every-node:
        headline: 'Phase 1: in a **PRE-PREPARE**, the primary S1 proposes that `X=1` comes first, at **sequence number** 1.'
        figure: ['PRE-PREPARE from S1 "first: X=1"']
    - same/every-node:
        headline: 'Phase 2: backups echo it in **PREPAREs**. With three supporters, counting the primary, a replica is **prepared**.'
        figure:
          - PREPARE S3 -> S2 "PREPARE"
          - PREPARE S4 -> S2 "will be lost"
          - PRE-PREPARE S1 -> S2 "PRE-PREPARE"
          - caption "The messages to S2."
    - same/s2-receives:
        headline: S1's proposal, S3's PREPARE and its own make three. S2 is prepared, but may not execute yet.
        figure:
          - PRE-PREPARE S1 -> S2 "PRE-PREPARE"
          - PREPARE S3 -> S2 "PREPARE"
          - S2 "prepared"
          - caption "S2 has the support of a quorum."
    - third/left-out:
        headline: If S1 is replaced, the next primary asks a quorum what was prepared, and may miss S2.
        figure: ['count S1 S3 S4 sent COMMIT to S2 "a quorum with {} prepared"', S2 "prepared"]
    - good/every-node:
        headline: 'Phase 3: once a replica is prepared, it tells all the others in a **COMMIT**.'
        figure: [COMMIT S1 S2 S3 S4 -> S1 S2 S3 S4]
    - good/s2-receives:
        headline: Executing takes a quorum of COMMITs. S3 has three, counting its own, so it executes `X=1`.
        figure: [COMMIT S1 S2 -> S3 "COMMIT"]
    - good/settle:
        headline: Even if S1 lies, the next primary now hears of `X=1` from a correct replica.
        figure:
          - quorum S1 S2 S3 sent COMMIT to S3 "sent COMMIT"
          - quorum S1 S3 S4 store X=1 "the next primary’s quorum"
          - S3 "in both, and correct"
    - whole/start:
        headline: After three phases, each replica executes (✓) and replies. C1 waits for two **matching replies**.
        figure:
          - start reset
          - run submit X=1 to C1 then settle "One request"
          - PREPARE S2 S3 S4 -> S1 S2 S3 S4 "X=1"
          - COMMIT S1 S2 S3 S4 -> S1 S2 S3 S4 "X=1"
          - PRE-PREPARE from S1 "X=1"
          - REPLY to C1 "reply"
  show: [network]
  question: one-prepare
  notes:
    same/s2-receives: 'Count the three supporters aloud. Students tend to forget either the primary or S2 itself.'
    good/every-node: 'Students often read COMMIT as an instruction. Here it only reports the state of its sender.'
  cover: whole/start
  names: normal case, normal operation, commit phase, three phases, PBFT protocol
  phrases: pre-prepare, prepare, commit, reply, multicast, 2f+1
  what-if:
    attributes: focus=sequence show=network
    start: [reset, S4 becomes Byzantine and stays silent, submit X=2 to C1]
    ask: Start again with another request. What if S4 is faulty, and sends nothing?
    before: [REQUEST from C1, S4 "stays silent"]
    do: [settle]
    outcome: The other three are a quorum in every phase, so the request completes without S4.
    after:
      - COMMIT S1 S2 S3 -> S1 S2 S3 "3 of 4"
      - REPLY S1 S2 S3 -> C1 "reply"
      - S4 "sends nothing"
    check: [machine of S2 has X=2, not C1 waits for a reply]

- id: pbft-view-change
  title: A view change in PBFT
  summary: Backups replace a faulty primary, and signed certificates force the next one to keep what was committed.
  lesson: pbft-new-view
  setup: Of four replicas, f = 1 may lie. In each **view**, one is the primary and orders requests. The primary S1 ignores a request.
  stops:
    - suspect/submit-x:
        figure: [REQUEST from C1, S1 "faulty primary"]
    - suspect/fire-retry
    - join/fire-view: 'S3 times out, and wants a new primary: a **view change**. It **multicasts** a **VIEW-CHANGE** to all.'
    - join/settle
    - join/turns:
        headline: The primaries take turns, so S2 leads view 1, and C1 gets its reply.
        figure: [REPLY S2 S3 S4 -> C1 "reply", S2 "new primary", caption "It is S2’s turn."]
    - acted/tell-c1:
        headline: A view change must also preserve earlier requests. Start again, with three replicas signing that `X=1` comes first.
        figure:
          - S1 S3 S4 "has 3 signatures"
          - S2 "misses the request"
    - acted/drop-all:
        headline: Three signatures form a **certificate**. S3 learns that three replicas hold one, executes, and is cut off.
        figure: [S3 "executed X=1", caption "Only S3 has executed the request."]
    - envelopes/ask-envelopes:
        headline: The others time out and report to S2. Any three reports include a correct replica's certificate.
        figure: [VIEW-CHANGE S1 S4 -> S2, S2 "next primary"]
    - envelopes/every-node:
        headline: S2's **NEW-VIEW** must propose `X=1` again. It attaches the certificates, so that the backups can check.
        figure: [VIEW-CHANGE S1 S4 -> S2, NEW-VIEW S2 -> S1 S4]
    - outcome/settle:
        headline: View 1 executes `X=1` first, just as S3 did in view 0.
        figure: [S1 S2 S3 S4 "executed X=1"]
  show: [network]
  question: when-join
  notes:
    suspect/fire-retry: 'Heartbeats would not expose S1, because it could send them and still order nothing.'
    acted/drop-all: 'Cover S3, and ask the class whether anyone has executed the request.'
  cover: join/fire-view
  names: view change, new view, primary failure
  phrases: new view, view change, new primary, new leader, timer, certificate, prepared
  what-if:
    start:
      - reset
      - heal
      - switch off BSW-CARRY
      - submit X=1 to C1
      - S1 receives REQUEST from C1
      - S3 S4 receive PRE-PREPARE from S1
      - S1 S3 S4 receive PREPARE from S3 S4
      - S3 receives COMMIT from S1 S4
      - drop all
      - partition S1 S2 S4 C1 C2 | S3
    ask: Go back to before the view change. What if the new view ignored all certificates?
    before: [S3 "executed X=1", S2 "next primary"]
    do: [fire view-change of S1, fire view-change of S4, settle, submit X=2 to C2, settle]
    outcome: S2 puts C2's new request `X=2` first. But S3 has executed `X=1` first.
    after: ['PRE-PREPARE S2 -> S1 "first: X=2"', S2 "executed X=2", S3 "executed X=1"]
    check: [machine of S2 has X=2, machine of S3 has X=1, Agreement is violated]
