# What the summary page cannot derive. Messages are listed by display name, in reading order.
broadcast:
  purpose: Spreads one value, so that if one correct node delivers it, all do.
  faults: Any number of nodes may crash, including the original sender.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Needs fair-loss links, on which a message between correct nodes eventually arrives if it is retransmitted often enough.
  messages:
    Data: Carries the value. Each node relays it until it is acknowledged.
    Ack: Acknowledges the value.
