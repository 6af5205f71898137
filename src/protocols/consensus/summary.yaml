# What the summary page cannot derive. Messages are listed by display name, in reading order.
consensus:
  purpose: Decides one value with FloodSet. You can also control the processes by hand, and then nothing is guaranteed.
  faults: At most f processes crash, possibly in the middle of a broadcast. A restarted process takes no further part.
  network: Synchronous and reliable. Every message arrives within its round; a late one can violate agreement.
  liveness: Every correct process decides after f + 1 rounds.
  messages:
    Values: In each round of FloodSet, a process broadcasts the values that it has not yet relayed.
    Value: Carries one value, under manual control.
leader:
  purpose: Decides one value at a fixed leader. It is safe, but does not tolerate the leader's failure.
  faults: Processes may crash. The leader is never replaced.
  network: Asynchronous. Safety does not depend on timing.
  liveness: Needs the leader to stay up, to receive enough proposals and to reach the others. Otherwise termination does not hold.
  messages:
    Value: A process sends its proposal to the leader.
    Decided: The leader broadcasts its decision.
ben-or:
  purpose: Decides between 0 and 1 without a leader or timers, by flipping coins.
  faults: At most f of n > 2f processes crash.
  network: Asynchronous and reliable. Messages may be delayed and reordered, but eventually reach every correct process.
  liveness: Every correct process decides with probability 1. There is no upper bound on the number of rounds.
  messages:
    Report: A process broadcasts its preference for the round.
    Proposal: A process proposes the value that more than half of all processes reported to it, or “?” if there is none.
