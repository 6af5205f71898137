/** For each lemma of Raft, a mistake that breaks it first. */
import type { LemmaCase } from '../lemma-case.ts';

export const cases: readonly LemmaCase[] = [
  {
    lemma: 'term-grows',
    says: 'S3 goes back from term 2 to term 0.',
    mutation: 'raft-term-taken-from-log',
  },
  {
    lemma: 'vote-is-kept',
    says: 'S2 forgets that it voted for itself in term 1, so it could vote again.',
    mutation: 'raft-candidate-forgets-vote',
  },
  {
    lemma: 'vote-is-recorded',
    says: 'S3 votes for S1 in term 1, but does not record that vote, so it could vote again.',
    nodes: { server: 3, client: 1 },
    replacements: [{ file: 'election.ts', from: 'set<ServerState>({ votedFor: c.from }),', to: '' }],
    script: `
      elect S1
      settle
    `,
  },
  {
    lemma: 'candidate-reports-log',
    says: 'S1 asks for votes with index 1 and term 0 as its last entry, but its log is empty.',
    nodes: { server: 3, client: 1 },
    replacements: [
      {
        file: 'shared-steps.ts',
        from: 'lastLogIndex: self.log.length',
        to: 'lastLogIndex: self.log.length + 1',
      },
    ],
    script: `
      elect S1
      settle
    `,
  },
  {
    lemma: 'vote-is-for-current-log',
    says: 'S3 votes for S1 in term 3, although S1’s log ends at index 1 in term 1 and its own ends at index 1 in term 2.',
    mutation: 'raft-longer-log-wins',
  },
  {
    lemma: 'votes-were-granted',
    says: 'S1 counts a vote that S2 has not given it in term 2.',
    mutation: 'raft-stale-vote',
  },
  {
    lemma: 'leader-has-quorum',
    says: 'S1 leads term 1 without a majority: in that term, it has a vote from only S1 and S3.',
    nodes: { server: 4 },
    script: `
      switch off SW-QUORUM
      elect S1
      settle
    `,
  },
  {
    lemma: 'leader-appends',
    says: 'S1, the leader of term 1, gives entry 1 the term 0.',
    nodes: { server: 3, client: 1 },
    replacements: [
      {
        file: 'client-requests.ts',
        from: 'term: c.self.currentTerm, command: c.command',
        to: 'term: 0, command: c.command',
      },
    ],
    script: `
      elect S1
      settle
      write a to S1
    `,
  },
  {
    lemma: 'request-shows-log',
    says: 'S1 tells S2 that entry 1 is committed, but it is not.',
    nodes: { server: 3, client: 1 },
    replacements: [
      {
        file: 'shared-steps.ts',
        from: 'leaderCommit: self.commitIndex',
        to: 'leaderCommit: self.log.length',
      },
    ],
    script: `
      elect S1
      settle
      write a to S1
      settle
    `,
  },
  {
    lemma: 'only-conflicts-are-deleted',
    says: 'S2 deletes entry 1, although its leader S1 has the same entry and may be counting on this copy.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off SW-TRUNC-ALWAYS
      elect S1
      settle
      heartbeat S1
      write a to S1
      deliver last AppendEntries S1->S2
      deliver AppendEntries S1->S2
    `,
  },
  {
    lemma: 'follower-copies-leader',
    says: 'S1 stores entry 1, but its log then differs at index 2 from that of its leader S2.',
    mutation: 'raft-conflict-overwritten-in-place',
  },
  {
    lemma: 'acknowledgment-is-true',
    says: 'S1 acknowledges S2’s log through index 1, but their logs differ at index 1.',
    mutation: 'raft-match-is-log-length',
  },
  {
    lemma: 'vote-is-saved',
    says: 'S1 votes for itself in term 1 without saving the vote. After a restart, it could vote again in that term.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off SW-VOTE-DISK
      elect S1
      settle
    `,
  },
  {
    lemma: 'entries-are-saved',
    says: 'S3 acknowledges the log through index 1 without saving entry 1. After a restart, a copy that its leader may have counted is gone.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off SW-LOG-DISK
      elect S1
      settle
      write a to S1
      settle
    `,
  },
  {
    lemma: 'match-was-acknowledged',
    says: 'S1 takes S2’s log to match through index 2, but in term 3 S2 has acknowledged none of it.',
    mutation: 'raft-match-index-kept',
  },
  {
    lemma: 'commit-has-quorum',
    says: 'S1 commits entry 1 without a majority of S2 S3: in term 1, it was saved and acknowledged by only S1 and S2.',
    mutation: 'raft-removed-leader-counts-itself',
  },
  {
    lemma: 'commit-is-known',
    says: 'S3 sets commitIndex to 1, but no leader has committed entry 1.',
    nodes: { server: 3, client: 1 },
    replacements: [
      { file: 'replication.ts', from: 'Math.min(c.message.leaderCommit, verified)', to: 'verified' },
    ],
    script: `
      elect S1
      settle
      write a to S1
      settle
    `,
  },
  {
    lemma: 'snapshot-is-committed',
    says: 'S2’s snapshot gives entry 1 the term 2, but it has term 1.',
    mutation: 'raft-snapshot-has-current-term',
  },
  {
    lemma: 'commit-index-grows',
    says: 'S2 lowers its commitIndex from 1 to 0.',
    mutation: 'raft-commit-index-lowered',
  },
  {
    lemma: 'state-follows-log',
    says: 'As of position 2, S2 remembers no request, but the log up to there has produced request 1 of C1 (X=1), request 1 of C2 (X=2).',
    mutation: 'raft-sessions-not-restored',
  },
  {
    lemma: 'session-remembers',
    says: 'At entry 3, S1 forgets the result of request 1 of C1, which may be retried.',
    mutation: 'raft-repeated-registration',
  },
  {
    lemma: 'request-runs-in-session',
    says: 'S1 executes request 1 of C1, although the session in which it was sent has expired.',
    mutation: 'raft-late-registration-reopens-session',
  },
  {
    lemma: 'reply-follows-execution',
    says: 'S1 answers request 1 of C1 with “n”, but its result was “n=1”.',
    nodes: { server: 3, client: 1 },
    replacements: [
      { file: 'client-requests.ts', from: 'status, response,', to: 'status, response: entry.command,' },
    ],
    script: `
      elect S1
      settle
      ask C1 to write n at S1
      settle
    `,
  },
  {
    lemma: 'configuration-is-latest',
    says: 'S1 uses the configuration S1 S2 S3 as of index 2, but the latest in its log is S1 S2 S3 S4, as of index 0.',
    mutation: 'raft-configuration-not-rolled-back',
  },
  {
    lemma: 'one-change-at-a-time',
    says: 'S1 appends the configuration S1 S2 S3 S4 S5, but its majorities need not overlap those of S1 S2 S3.',
    nodes: { server: 5 },
    options: { voters: 3, catchUp: false },
    script: `
      switch off SW-JOINT
      elect S1
      settle
      change members to S1 S2 S3 S4 S5 at S1
    `,
  },
  {
    lemma: 'round-is-of-term',
    says: 'S1 takes S2 to have answered round 1 of term 1, but has no such reply.',
    nodes: { server: 3, client: 1 },
    replacements: [
      { file: 'replication.ts', from: '[from]: message.round!', to: '[from]: message.round! + 1' },
    ],
    options: { reads: 'read-index' },
    script: `
      elect S1
      settle
    `,
  },
  {
    lemma: 'read-index-is-current',
    says: 'S1 holds the read index 1 for request 1 of C1, but it is not the leader, and no leader has confirmed that index for this read.',
    mutation: 'raft-reads-survive-stepping-down',
  },
  {
    lemma: 'read-is-confirmed',
    says: 'S1 serves the read of C1, but a newer leader may exist: since the read began, term 1 was confirmed by only S1.',
    mutation: 'raft-read-confirmed-by-earlier-round',
  },
  {
    lemma: 'read-covers-commits',
    says: 'S3 serves the read of C1 as of index 0, but entry 2 was committed before the read began.',
    mutation: 'raft-follower-read-does-not-wait',
  },
  {
    lemma: 'request-numbers',
    says: 'C1 sends request 1 without saving that the number is used.',
    nodes: { server: 3, client: 1 },
    replacements: [{ file: 'client.ts', from: '...common.durable(isEnabled),', to: '' }],
    script: 'submit X=1 to C1',
  },
];
