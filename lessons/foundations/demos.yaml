- id: same-order
  title: Two replicas, two commands
  summary: Replicas that start identical stay so if they execute the same deterministic commands in the same order.
  lesson: same-order
  setup: The ticket machines M1 and M2 are **replicas**. They run the same program, and must charge the same price.
  stops:
    - price
    - order/ana-asks: Start again, with M1 as the **leader**. It numbers the commands, and both replicas follow this **log**.
  question: price
  notes:
    price/ana-asks: 'Ask for two commands whose order would not matter, such as two additions.'
  cover: price/ana-asks
  names: state machine, replicated log, active replication, replica coordination, SMR
  phrases: same order, deterministic, same state, same commands, same sequence, same requests, same inputs, initial state, total order
  what-if:
    attributes: focus=logs show=network
    start: [switch off KSW-DICE]
    ask: What if the third command says to roll dice for the price?
    before: [entries 1 2 of M1 "price 12", entries 1 2 of M2 "price 12"]
    do: [Ana asks M1 for dice, settle]
    outcome: The logs are equal, but the prices differ. Commands must also be **deterministic**.
    after: [entry 3 of M1 "rolls a price of 5", entry 3 of M2 "rolls a price of 6"]
    check: [Same order, State consistency is violated, machine of M1 has price=5, machine of M2 has price=6]

- id: slow-or-crashed
  title: Crashed, or only slow?
  summary: Without a known bound on delays, a timeout cannot tell a crash from a slow network.
  lesson: dead-or-slow
  setup: The watchers W1 and W2 must find out whether the process P has crashed, from its messages alone.
  stops:
    - signs
    - signs/problem:
        figure: [P "may crash without a word", W1 W2 "has P failed?"]
    - signs/wait-95ms: P sends a **heartbeat** every 40 ms, and each watcher suspects it after a **timeout** of 60 ms.
    - silence
    - again
    - again/messages-take: Start again. P stays up, but the **latency**, a message's travel time, jumps from 10 to 110 ms.
  question: how-often
  notes:
    signs/wait-95ms: 'Point at the timer of each watcher. It shows the time left, and refills whenever a heartbeat arrives.'
    again/same-silence: 'Cover P and the messages with your hand. Ask the class which run has the crash.'
  cover: again/same-silence
  names: failure detector, failure detection, false detection, detecting failures, FLP, FLP impossibility, FLP result, FLP theorem, impossibility of consensus
  phrases: slow, timeout, heartbeat, suspect, distinguish, accuracy, cannot tell, asynchronous
  what-if:
    start: [messages take 10ms, reset, wait 45ms]
    ask: The network is fast again. What if only the link from P to W2 breaks?
    do: [cut P -> W2, wait 65ms]
    outcome: W2 suspects P while W1 trusts it, so watchers need not even agree.
    after: [Heartbeat P -> W1, Heartbeat P -> W2 "lost"]
    check: [P is up, suspects of W2 is yes, suspects of W1 is no]
    repair:
      label: Heal the network
      do: [heal, wait 45ms]
      outcome: A heartbeat arrives, so W2 withdraws its suspicion. P was running all along.
      after: [Heartbeat P -> W2, W2 "trusts P again"]
      check: [P is up, suspects of W2 is no]
