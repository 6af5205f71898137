/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  firstRoles: 'Only an election makes a leader, so every server starts as a follower.',
  electionRule: 'SRV.C2w',
  commitRule: 'SRV.L4',
  majorityIsNotEnough: [
    'raft-figure-8/why',
    'It reached that majority only after its own term had ended, so a server with a later last term could still be elected and overwrite it. It is committed once a majority stores an entry of the current term.',
  ],
  rules: {
    'SRV.BOOT': [
      'raft-one-leader/start',
      'Only an election makes a leader, so every server starts as a follower.',
    ],
    'SRV.F2 SRV.C1': [
      'raft-one-leader/candidate',
      'Silence is the only sign of a failed leader, so a server that hears from none tries to replace it.',
    ],
    'SRV.C4': [
      'raft-one-leader/again',
      'Votes cannot be taken back, so an election without a winner can only be repeated in a new term.',
    ],
    'SRV.C2w': [
      'raft-one-leader/majority',
      'Each server votes once per term and any two majorities overlap, so nobody else can win this term.',
    ],
    'SRV.A2': [
      'raft-one-leader/mended',
      'A higher term shows that a newer election has begun, so whatever a server was in the old term no longer counts.',
    ],
    'SRV.C3': [
      'raft-one-leader/rules',
      'A term has at most one leader, so a candidate that hears from it has lost.',
    ],
    'RV.2': [
      'raft-one-leader/candidate',
      'It had not voted for anyone else in this term, and the candidate’s log is at least as up to date as its own.',
    ],
    'RV.2a': [
      'raft-one-leader/two',
      'If a server could vote twice, two candidates could each collect a majority in one term.',
    ],
    'RV.2b': [
      'raft-best-leader/s2',
      'A candidate with an older log may lack a committed entry, which it would overwrite as leader.',
    ],
    'RV.1 AE.1 IS.1': [
      'raft-old-leaders/refused',
      'The sender has missed a newer election, and obeying it could undo the work of a later leader.',
    ],
    'AE.2': [
      'raft-log-repair/probe',
      'A follower appends only where its log matches the leader’s, so the leader must go back until it finds that place.',
    ],
    'AE.3': [
      'raft-log-repair/conflict',
      'The leader holds every committed entry, so an entry that conflicts with its log was never committed.',
    ],
    'AE.4 AE.5': [
      'raft-log-repair/short',
      'The leader keeps sending a follower the entries that it lacks, so catching up needs no separate procedure.',
    ],
    'SRV.L2 SRV.L2h': [
      'raft-replication/command',
      'Only the leader appends new entries, which puts all commands in one order.',
    ],
    'SRV.L4': [
      'raft-replication/enough',
      'Every future leader needs a vote from one of these servers, which refuse a candidate that lacks the entry.',
    ],
    'SRV.L6': [
      'raft-peace/deaf',
      'A leader without a majority can commit nothing, and would only keep clients waiting.',
    ],
    'PV.1 PV.2n PV.3w': [
      'raft-peace/quiet',
      'Asking first keeps a server that cannot win from raising the term and deposing a working leader.',
    ],
    'IS.6 IS.7 IS.8': [
      'raft-snapshots/chunks',
      'The leader has discarded the missing entries, so it sends their result instead.',
    ],
    'CF.5': [
      'raft-membership/exit',
      'Once the new configuration is committed, its members can elect a leader without the old servers.',
    ],
    'CL.1s': ['raft-clients/redirect', 'Only the leader may append a command, so the client must ask there.'],
    'CL.2': [
      'raft-replication/along',
      'The leader acknowledges a write only after committing it, so the write survives any later election.',
    ],
  },
  lab: {
    scenarios: ['five', 'three'],
    prompts: [
      'Crash the leader. Who takes over, and is any committed entry lost?',
      'Partition the leader into a minority. Can it still commit? Then heal the network and watch its log.',
      'Crash a follower, wait for a few commands and restart it. How does it catch up?',
      'Crash one server after another. When does the cluster stop committing?',
      'Pause the leader, and resume it after the next election. What does it believe at first?',
      'Select a follower, choose More, and make its clock 10 times too fast. Can the leader stay?',
      'Select a follower, choose More, and let its disk reply before fsync. Wait, and crash it. What is lost?',
    ],
  },
};
