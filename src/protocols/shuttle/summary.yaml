# What the summary page cannot derive. Messages are listed by display name, in reading order.
shuttle:
  purpose: Keeps redundant computers in the same state when a faulty input unit gives them different readings.
  faults: The input unit may send a marginal signal, reach only some computers, or crash. The computers and their links are correct.
  network: Synchronous. The computers exchange messages in timed rounds.
  liveness: Each sample takes a fixed number of rounds.
  messages:
    Signal: The input unit puts an analog level on the bus.
    Reading: A computer sends the others the bit that it read.
    State: A computer sends its state for comparison.
