# What the summary page cannot derive. Messages are listed by display name, in reading order.
two-phase-commit:
  purpose: Commits a transaction at all participants or at none.
  faults: Any node may crash and restart with its log. No node is Byzantine.
  network: Asynchronous. Messages may be delayed, reordered, duplicated or lost. Safety does not depend on timing.
  liveness: Blocking. A participant that voted yes must wait until it reaches a node that knows the decision or can still abort.
  messages:
    Prepare: The coordinator requests the votes.
    'Yes': A participant has logged that it can commit.
    'No': A participant refuses, and aborts.
    Commit: Announces the decision to commit.
    Abort: Announces the decision to abort.
    Ack: A participant acknowledges the decision.
    DecisionRequest: A participant in doubt asks for the decision.
    InDoubt: A peer replies that it does not know the decision either.
