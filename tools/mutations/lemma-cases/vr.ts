/** For each lemma of Viewstamped Replication, a mistake that breaks it first. */
import type { LemmaCase } from '../lemma-case.ts';

export const cases: readonly LemmaCase[] = [
  {
    lemma: 'restart-begins-recovery',
    says: 'S2 restarts with status normal, although it has forgotten what it acknowledged.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off VSW-SILENT
      crash S2
      restart S2
    `,
  },
  {
    lemma: 'recovery-has-quorum',
    says: 'S2 recovers into view 0, but has current responses up to that view from only S1, and safety needs at least 2.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off VSW-ALONE
      crash S2
      restart S2
      deliver Recovery S2->S1
      deliver RecoveryResponse S1->S2
    `,
  },
  {
    lemma: 'view-grows',
    says: 'S3 goes back from view 2 to view 1.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off VSW-LATER
      fire patience of S2
      S3 hears StartViewChange from S2
      S2 hears StartViewChange from S3
      S2 hears DoViewChange from S3
      fire patience of S3
      S3 hears StartView from S2
    `,
  },
  {
    lemma: 'epoch-follows-commit',
    says: 'S1 enters epoch 1 without saving it and its group.',
    mutation: 'vr-epoch-not-on-disk',
  },
  {
    lemma: 'log-has-its-view',
    says: 'S3 records 0 as its last normal view instead of 1, so a view change would rank its log wrongly.',
    mutation: 'vr-last-normal-not-recovered',
  },
  {
    lemma: 'view-change-reports-log',
    says: 'S3 sends DoViewChange for view 1 without saving that view. After a crash, it could return to an earlier one.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off VSW-DISK
      fire patience of S2
      settle
    `,
  },
  {
    lemma: 'view-starts-from-quorum',
    says: 'S2 starts view 1 with its own log (last normal view 0, op-number 0), although S3’s log (last normal view 0, op-number 1) is more recent.',
    mutation: 'vr-log-chosen-by-commit-number',
  },
  {
    lemma: 'message-is-of-view',
    says: 'S1 takes its uncommitted operation 1 into view 1, although the view change may have replaced it.',
    mutation: 'vr-commit-from-later-view',
  },
  {
    lemma: 'request-is-logged-once',
    says: 'S1 gives request 1 of C1 the op-number 2, although it already has op-number 1.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off VSW-TABLE
      submit inc to C1
      deliver ClientRequest C1->S1
      fire retry of C1
      deliver ClientRequest C1->S1
    `,
  },
  {
    lemma: 'log-grows-in-view',
    says: 'S2 drops operation 2 within view 0, although a commit may be counting on this copy.',
    mutation: 'vr-late-new-state-truncates',
  },
  {
    lemma: 'backup-copies-primary',
    says: 'S1 is normal in view 1, but its operation 1 is not that of the primary S2.',
    mutation: 'vr-start-view-keeps-longer-log',
  },
  {
    lemma: 'message-shows-state',
    says: 'S3 sends S1 a PrepareOK for view 0 of epoch 0, but has status normal in view 1 of epoch 0.',
    mutation: 'vr-stale-prepare-acknowledged',
  },
  {
    lemma: 'acknowledgments-are-real',
    says: 'S1 takes S5 to hold operation 1, but S5 has not acknowledged it in view 5.',
    mutation: 'vr-acknowledgments-kept',
  },
  {
    lemma: 'commit-has-quorum',
    says: 'S1 commits operation 1, but in view 0 it knows of copies at only S1 and S4, and safety needs at least 3.',
    mutation: 'vr-quorum-of-even-group',
  },
  {
    lemma: 'state-follows-log',
    says: 'As of position 0, S3 holds n=1, but the log up to there has produced no values.',
    replacements: [
      {
        file: 'shared-steps.ts',
        from: 'self, self.log, commit,',
        to: "{ ...self, machine: { n: '1' } }, self.log, commit,",
      },
    ],
    nodes: { server: 3, client: 1 },
    script: `
      submit n to C1
      settle
    `,
  },
  {
    lemma: 'reply-follows-execution',
    says: 'S1 answers request 1 of C1 early without naming its place in view 0 of epoch 0, so the client could add up copies from different views.',
    mutation: 'vr-early-replies-from-two-views',
  },
  {
    lemma: 'lease-is-honored',
    says: 'S2 leaves view 0 while S1 may still serve reads under its lease.',
    nodes: { server: 3, client: 1 },
    options: { lease: 90 },
    script: `
      switch off VSW-LEASE
      fire idle of S1
      S2 hears Commit from S1
      fire patience of S3
      S2 hears StartViewChange from S3
    `,
  },
  {
    lemma: 'read-has-lease',
    says: 'S1 answers a read with “X is not set”, but holds no lease for view 0.',
    nodes: { server: 3, client: 1 },
    replacements: [{ file: 'lease.ts', from: "c.isRunning('lease') &&", to: '' }],
    options: { lease: 90 },
    script: `
      submit X? to C1
      settle
    `,
  },
  {
    lemma: 'request-numbers',
    says: 'C1 sends request 1 without saving that the number is used.',
    nodes: { server: 3, client: 1 },
    replacements: [
      { file: 'vr.ts', from: 'client: quorumClientOf(', to: 'client: { ...quorumClientOf(' },
      { file: 'vr.ts', from: ': 1, ),', to: ': 1), durable: () => [] },' },
    ],
    script: 'submit X=1 to C1',
  },
  {
    lemma: 'result-has-replies',
    says: 'C1 accepts “X=1” for request 1, but has matching replies from only S1, and safety needs at least 2.',
    nodes: { server: 3, client: 1 },
    replacements: [{ file: 'vr.ts', from: "c.options.answers === 'prepare'", to: 'false' }],
    options: { answers: 'prepare' },
    script: `
      submit X=1 to C1
      settle
    `,
  },
];
