/** For each lemma of PBFT, a mistake that breaks it first. */
import type { LemmaCase } from '../lemma-case.ts';

export const cases: readonly LemmaCase[] = [
  {
    lemma: 'view-grows',
    says: 'S2 goes back to the start of view 0, although it is in view 0.',
    nodes: { server: 4, client: 1 },
    replacements: [{ file: 'view-change.ts', from: 'c.self.view + 1', to: 'c.self.view' }],
    script: `
      ask C1 to write X=1 at S2
      deliver ClientRequest C1->S2
      fire patience of S2
    `,
  },
  {
    lemma: 'certificate-is-kept',
    says: 'S4 discards its certificate for X=1 at number 1 in view 0, which a later view may need.',
    mutation: 'pbft-certificates-dropped-in-new-view',
  },
  {
    lemma: 'view-change-is-complete',
    says: 'S2 sends a VIEW-CHANGE for view 1 without its certificate for X=1 at number 1 in view 0.',
    nodes: { server: 4, client: 1 },
    script: `
      switch off BSW-CARRY
      submit X=1 to C1
      settle
      ask C1 to write X=2 at S2
      deliver ClientRequest C1->S2
      fire patience of S2
    `,
  },
  {
    lemma: 'new-view-has-quorum',
    says: 'S4 enters view 1, but S1’s VIEW-CHANGE is only a reminder, without its certificates.',
    mutation: 'pbft-reminder-counts-in-new-view',
  },
  {
    lemma: 'new-view-keeps-requests',
    says: 'S2 enters view 1, but it drops X=1 at number 1 in view 0, which was prepared and may be committed.',
    mutation: 'pbft-last-prepared-left-out',
  },
  {
    lemma: 'order-is-from-primary',
    says: 'S3 accepts X=2 at number 1 in view 1, but it is in view 0.',
    mutation: 'pbft-pre-prepare-of-any-view',
  },
  {
    lemma: 'one-request-per-number',
    says: 'S3 forgets that it accepted X=1 at number 1 in view 1, so it could accept another request there.',
    mutation: 'pbft-new-view-accepted-twice',
  },
  {
    lemma: 'prepared-has-quorum',
    says: 'S3 prepares X=1 at number 1 in view 0, but among the backups it has matching PREPAREs from only S3, and safety needs at least 2.',
    nodes: { server: 4, client: 1 },
    script: `
      switch off BSW-PREPARED
      submit X=1 to C1
      settle
    `,
  },
  {
    lemma: 'vote-shows-log',
    says: 'S4 sends a COMMIT for X=1 at number 1 in view 0, which it has not prepared.',
    mutation: 'pbft-commit-resent-before-prepared',
  },
  {
    lemma: 'log-is-saved',
    says: 'S4 does not save its prepared certificates. After a restart, it could contradict its own messages.',
    mutation: 'pbft-certificates-not-on-disk',
  },
  {
    lemma: 'commit-has-quorum',
    says: 'S4 commits X=1 at number 1 in view 0, but has matching COMMITs from only S2 and S4, and safety needs at least 3.',
    nodes: { server: 4, client: 1 },
    script: `
      switch off BSW-COMMITTED
      submit X=1 to C1
      settle
    `,
  },
  {
    lemma: 'stable-has-proof',
    says: 'S3 takes checkpoint 1 to be stable, but has signatures for that state from only S3, and safety needs at least 3.',
    nodes: { server: 4, client: 1 },
    options: { checkpoint: 1 },
    script: `
      switch off BSW-STABLE
      submit X=1 to C1
      settle
    `,
  },
  {
    lemma: 'state-follows-log',
    says: 'As of position 1, S4 remembers no request, but the log up to there has produced request 1 of C1 (X=1).',
    mutation: 'pbft-transfer-omits-sessions',
  },
  {
    lemma: 'reply-follows-execution',
    says: 'S3 answers request 1 of C1 with “n”, but its result was “n=1”.',
    nodes: { server: 4, client: 1 },
    replacements: [
      {
        file: 'normal-case.ts',
        from: 'answer(c, request, response)',
        to: 'answer(c, request, request.command)',
      },
    ],
    script: `
      submit n to C1
      settle
    `,
  },
  {
    lemma: 'early-reply-is-prepared',
    says: 'S2 answers request 1 of C2 early with “X is not set”, but it has yet to execute X=1 at number 1 in view 0, which a client may have seen complete.',
    nodes: { server: 4, client: 2 },
    options: { reads: 'at once' },
    script: `
      switch off BSW-FIRST
      submit X=1 to C1
      deliver ClientRequest C1->S1
      deliver PrePrepare S1->S2
      deliver PrePrepare S1->S3
      deliver Prepare S3->S2
      submit X? to C2
      deliver Read C2->S2
    `,
  },
  {
    lemma: 'request-numbers',
    says: 'C1 sends request 1 without saving that the number is used.',
    nodes: { server: 4, client: 1 },
    replacements: [{ file: 'optimizations.ts', from: 'nextSeq: seq + 1,', to: '' }],
    options: { reads: 'at once' },
    script: 'submit X? to C1',
  },
  {
    lemma: 'result-has-replies',
    says: 'C1 accepts “X=1” for request 1, but has matching replies from only S2, and safety needs at least 2.',
    nodes: { server: 4, client: 1 },
    script: `
      switch off BSW-REPLIES
      submit X=1 to C1
      settle
    `,
  },
];
