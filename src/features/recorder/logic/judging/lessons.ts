/** The lessons that explain the checks. */

export const ELECTION = { id: 'raft-one-leader', title: 'Raft leader election' };
export const RESTRICTION = {
  id: 'raft-best-leader',
  title: "Raft's election restriction and Leader Completeness",
};
export const REPLICATION = { id: 'raft-replication', title: 'Log replication and commitment' };
export const REPAIR = { id: 'raft-log-repair', title: "Repairing a follower's log" };
export const LOST_WRITE = {
  id: 'raft-lost-write',
  title: 'Incident: an acknowledgment before fsync loses a write',
};
export const FIGURE_8 = {
  id: 'raft-figure-8',
  step: 'copies',
  title: 'Committing entries from earlier terms (Figure 8)',
};

export const SNAPSHOTS = { id: 'raft-snapshots', title: 'Log compaction with snapshots' };
export const DEAD_OR_SLOW = {
  id: 'dead-or-slow',
  step: 'silence',
  title: 'Failure detection: crashed, or only slow?',
};
