# What the summary page cannot derive. Messages are listed by display name, in reading order.
groups:
  purpose: Delivers multicasts within agreed membership views (virtual synchrony).
  faults: Members may crash, or be wrongly suspected and excluded. Such a member may have delivered multicasts that the others never deliver.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: A new view needs a majority of each view that may still be current. A minority blocks until it can rejoin.
  messages:
    Data: Carries a multicast.
    Order: For total order, a member asks the sequencer to multicast its message.
    Heartbeat: Shows that a member is running, and acknowledges views and multicasts.
    Join: A process asks to become a member.
    Flush: The coordinator proposes the next view.
    FlushOK: A member stops delivering, and returns the multicasts that it delivered in the old view.
    NewView: The coordinator announces the view, with the multicasts to deliver before it.
