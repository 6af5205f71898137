# What the summary page cannot derive. Messages are listed by display name, in reading order.
detector:
  purpose: Suspects a process whose heartbeats stop. The suspicion can be wrong.
  faults: Processes may crash and restart.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost.
  liveness: A process that stays crashed is eventually suspected by every running watcher. A running one is suspected too if its heartbeats are late.
  messages:
    Heartbeat: The watched process shows that it is running.
