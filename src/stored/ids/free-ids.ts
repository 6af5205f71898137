/** Ids that Parley uses, but that an earlier release let a project have. Such a project still builds, and its own file gets the id. */

export const FREE_PROTOCOL_IDS: readonly string[] = ['nakamoto'];

export const FREE_LESSON_IDS: readonly string[] = [
  'nakamoto',
  'raft-fencing',
  'two-arguments',
  // These were merged into other lessons in 0.9.0.
  'generals-loyal-commander',
  'paxos-dies-in-prepare',
  'pbft-four-lines',
  'pbft-two-faces',
  'raft-what-breaks',
];
