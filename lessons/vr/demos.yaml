- id: vr-normal-case
  title: A primary and its backups
  summary: The primary numbers each request, and answers as soon as a quorum has logged it.
  lesson: vr-primary
  setup: In Viewstamped Replication, the **primary** serves the clients, and **backups** keep copies. A primary serves for one numbered **view**.
  stops:
    - wishes/problem:
        figure: [S1 "primary", S2 S3 "backup"]
    - wishes/s1-hears:
        figure: [ClientRequest C1 -> S1, ClientRequest C2 -> S1, entries 1 2 of S1 "numbers 1 and 2"]
    - prepare/ask-backup:
        headline: S1 sends each request and its number to the backups, in a **Prepare** message.
        figure:
          - 'first Prepare S1 -> S2 S3 "op 1: X=1"'
    - prepare/s2-s3:
        figure:
          - PrepareOK to S1 "PrepareOK"
          - S2 S3 "logged, not executed"
    - enough/ask-enough: A request is **committed** once a majority, or **quorum**, has logged it in one view. Imagine five replicas.
    - enough/third-copy: The primary's own log is a copy too. Among five it needs two backups, and here one.
    - enough/s1-hears: Back in our group of three, one backup's answer is enough, so S1 executes and replies.
    - enough/settle:
        headline: The backups execute only when the primary tells them how much is committed.
        figure: [Commit from S1 "committed up to op 2", S2 S3 "executes both"]
  show: [network]
  question: fewer
  notes:
    enough/third-copy: 'Ask why two copies of five would not do. The other three replicas are a majority, and could go on without ever hearing of the request.'
  cover: enough/s1-hears
  names: normal operation, normal case
  phrases: primary, PrepareOK, prepare, op number, reply, backup, log
  what-if:
    attributes: focus=logs show=network
    start:
      - partition S1 C1 C2 | S2 S3
    ask: What if S1 is cut off from both backups, and gets another request?
    before: [C1 "will send X=3"]
    do: [submit X=3 to C1, settle]
    outcome: S1 logs the request, but without a second copy it may neither execute nor answer.
    after: [ClientRequest C1 -> S1 "X=3", Prepare from S1 "Prepare", S1 "1 copy of 3"]
    check: [op-number of S1 is 3, commit-number of S1 is 2, C1 waits for a reply]
    repair:
      label: Heal the network
      do: [heal, fire heartbeat of S1, settle]
      outcome: The backups get the request after all, so S1 executes it and answers.
      after: [PrepareOK S2 -> S1 "logged", ClientReply S1 -> C1 "reply"]
      check: [commit-number of S1 is 3, not C1 waits for a reply]

- id: vr-view-change
  title: A view change in VR
  summary: The next primary collects the logs of a quorum, so it finds every operation that may have been committed.
  lesson: vr-primary-fails
  setup: In Viewstamped Replication, replicas take turns as the **primary**, which orders requests. Each turn is a **view**, and S1 has view 0.
  stops:
    - gone/problem:
        figure: [S1 "primary of view 0", S2 "next in turn"]
    - gone/tell-c1:
        headline: S1 and S3 log request `A`, an increment. Two copies in the current view make it **committed**.
        figure: [Prepare S1 -> S2 S3 "A", S1 S3 "logs A", S2 "never sees A"]
    - gone/crash-s1:
        headline: A replica executes only what it knows to be committed. S1 knows, executes `A`, and crashes.
        figure:
          - PrepareOK S3 -> S1 "logged A"
          - ClientReply S1 -> C1 "reply lost"
          - S1 "executed A"
    - start-view-change/timeout-s2:
        headline: S2 hears nothing from the primary, and starts a **view change** to view 1.
        figure: [StartViewChange S2 -> S3 "join view 1", S2 "times out"]
    - start-view-change/s3-receives:
        figure:
          - 'DoViewChange S3 -> S2 "my log: A"'
          - S2 "the next primary"
    - from/ask-from: S2 collects logs from a majority, which overlaps any majority that logged a request.
    - from/answer-from:
        headline: 'S2 keeps `A`, which may be committed, but executes it only once a majority confirms the new log.'
        figure:
          - 'StartView S2 -> S3 "new log: A"'
          - S2 "logged, not executed"
    - from/start-view:
        figure: [PrepareOK S3 -> S2 "logged A", ClientReply S2 -> C1 "the counter is 1"]
  show: [network]
  question: new-log
  notes:
    start-view-change/s3-receives: 'By sending its log, S3 also stops accepting requests from view 0.'
  cover: from/answer-from
  names: view change, changing views, primary failure
  phrases: DoViewChange, StartViewChange, StartView, new primary, quorum, intersect, old view, log
  what-if:
    attributes: focus=logs show=network
    ask: What if the old primary, S1, restarts with an empty memory?
    before: [S1 "restarts?"]
    do: [restart S1, settle]
    outcome: S1 first asks both others, copies the log, and rejoins view 1 as a backup.
    after:
      - 'RecoveryResponse S2 -> S1 "view 1, log: A"'
      - RecoveryResponse S3 -> S1 "view 1"
      - S1 "has A again"
    check: [view of S1 is 1, status of S1 is normal, op-number of S1 is 1, S2 is primary of view 1]
