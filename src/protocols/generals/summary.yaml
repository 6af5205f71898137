# What the summary page cannot derive. Messages are listed by display name, in reading order.
generals:
  purpose: Distributes a commander's order despite traitors, with the oral message algorithm OM(m).
  faults: At most m of n ≥ 3m + 1 generals are traitors, possibly including the commander.
  network: &oral Synchronous and fully connected. Every message arrives unchanged, its sender is known, and its absence can be detected.
  liveness: &rounds Every loyal lieutenant decides after m + 1 rounds.
  state: &round
    round: The current round, out of m + 1.
  messages:
    Order: Carries a value and the path of generals that it is said to have passed through.
signed:
  purpose: Distributes a commander's order despite traitors, with the signed message algorithm SM(m).
  faults: At most m generals are traitors, out of any number. They may collude, but cannot forge a loyal general's signature.
  network: *oral
  liveness: *rounds
  state: *round
  messages:
    Signed: Carries an order, signed by the commander and by each lieutenant that relayed it.
