/** The kinds of practice problem. Their ids appear in links and stored results. */

export interface ProblemKind {
  readonly title: string;
  readonly summary: string;
  readonly protocol: string;
  /** The lesson that teaches it. */
  readonly lesson: string;
}

/** A kind's position seeds its problems, so new kinds go last. */
export const problemKinds = {
  'raft-election': {
    title: 'Raft elections',
    summary: 'Given five logs, work out which servers can become leader.',
    protocol: 'raft',
    lesson: 'raft-best-leader',
  },
  'raft-repair': {
    title: 'Raft log repair',
    summary: 'Trace the AppendEntries that bring a follower up to date.',
    protocol: 'raft',
    lesson: 'raft-log-repair',
  },
  'raft-commit': {
    title: 'Raft commitment',
    summary: 'Compute the leader’s commitIndex from its followers’ progress.',
    protocol: 'raft',
    lesson: 'raft-figure-8',
  },
  'paxos-value': {
    title: 'Paxos value selection',
    summary: 'Find the value that a proposer must use in phase 2.',
    protocol: 'paxos',
    lesson: 'paxos-already-chosen',
  },
  'vr-view-change': {
    title: 'VR view changes',
    summary: 'Write the log with which a new primary starts its view.',
    protocol: 'vr',
    lesson: 'vr-primary-fails',
  },
  'pbft-new-view': {
    title: 'PBFT view changes',
    summary: 'Build a NEW-VIEW from three VIEW-CHANGE messages.',
    protocol: 'pbft',
    lesson: 'pbft-new-view',
  },
  'oral-messages': {
    title: 'Byzantine generals: OM(1)',
    summary: 'Work out what each loyal lieutenant decides.',
    protocol: 'generals',
    lesson: 'generals-camp',
  },
  'quorum-intersection': {
    title: 'Quorum intersection',
    summary: 'Size a write quorum, and find a read quorum that misses a write.',
    protocol: 'register',
    lesson: 'quorums-your-own',
  },
  linearizability: {
    title: 'Linearizability',
    summary: 'Is this history linearizable? Give the order.',
    protocol: 'register',
    lesson: 'linearizability',
  },
  'raft-logs': {
    title: 'Judging Raft logs',
    summary: 'Can these logs occur beside the leader’s?',
    protocol: 'raft',
    lesson: 'raft-replication',
  },
} as const satisfies Readonly<Record<string, ProblemKind>>;

export type KindId = keyof typeof problemKinds;

export const kindIds = Object.keys(problemKinds) as readonly KindId[];

export const isKindId = (id: string): id is KindId => Object.hasOwn(problemKinds, id);

/** Problems are numbered from 1, and the number is the seed. */
export const MAX_SEED = 999_999;

export const isSeed = (seed: number): boolean => Number.isInteger(seed) && seed >= 1 && seed <= MAX_SEED;

/** The seed that is `by` further on, wrapping around after the last. */
export const seedAfter = (seed: number, by = 1): number => ((seed - 1 + by) % MAX_SEED) + 1;
