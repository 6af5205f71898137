/** For each lemma of Multi-Paxos, a mistake that breaks it first. */
import type { LemmaCase } from '../lemma-case.ts';

export const cases: readonly LemmaCase[] = [
  {
    lemma: 'promise-is-kept',
    says: 'S2 accepts a for slot 1 in ballot 1, although it has promised ballot 2.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off PSW-CHECK
      timeout S1
      settle
      write a to S1
      timeout S2
      deliver Accept S1->S2
    `,
  },
  {
    lemma: 'promise-is-saved',
    says: 'S3 promises ballot 1, but its saved promise stays at 0, so it could still accept a lower ballot.',
    nodes: { server: 3, client: 1 },
    script: `
      switch off PSW-PROMISE
      timeout S1
      settle
    `,
  },
  {
    lemma: 'promise-reports-votes',
    says: 'S2’s promise for ballot 3 reports nothing in slot 1, where it holds a of ballot 1.',
    mutation: 'multi-paxos-report-skips-first-slot',
  },
  {
    lemma: 'vote-is-saved',
    says: 'S1 accepts a for slot 1 in ballot 3, but its disk holds a of ballot 1 there, so a later promise could hide that vote.',
    mutation: 'multi-paxos-same-value-keeps-ballot',
  },
  {
    lemma: 'ballot-is-new',
    says: 'S1 starts ballot 1, although it has already used or promised ballot 2.',
    mutation: 'multi-paxos-ballot-not-restored',
  },
  {
    lemma: 'promises-were-given',
    says: 'S1 counts a promise that S2 has not given for ballot 4.',
    mutation: 'multi-paxos-stale-promise',
  },
  {
    lemma: 'proposal-has-quorum',
    says: 'S1 starts phase 2 of ballot 4, but for slot 1 it has promises from only S1, and safety needs at least 2.',
    mutation: 'multi-paxos-prepare-from-end-of-log',
  },
  {
    lemma: 'value-is-safe',
    says: 'In ballot 5, S2 picks b for slot 1, although S1 reported a of ballot 3, which may be chosen.',
    mutation: 'multi-paxos-ranked-by-first-ballot',
  },
  {
    lemma: 'one-value-per-ballot',
    says: 'S1 accepts b for slot 1 in ballot 1, which already has the value a there.',
    nodes: { server: 3, client: 1 },
    replacements: [{ file: 'proposer.ts', from: 'next: slot + 1', to: 'next: slot' }],
    script: `
      timeout S1
      settle
      write a to S1
      write b to S1
    `,
  },
  {
    lemma: 'superseded-leader-stops',
    says: 'S1 goes on leading ballot 1 while it learns slot 1 from a higher ballot. Its followers could take its own proposal for the chosen one.',
    mutation: 'multi-paxos-superseded-leader',
  },
  {
    lemma: 'votes-were-cast',
    says: 'S1 counts S2 as having accepted b for slot 1 in ballot 6, which it has not.',
    mutation: 'multi-paxos-stale-accepted',
  },
  {
    lemma: 'learned-is-chosen',
    says: 'S2 holds a as the chosen value of slot 1, but b was chosen.',
    mutation: 'multi-paxos-late-accept',
  },
  {
    lemma: 'announcement-is-true',
    says: 'S1 tells S2 that slot 1 is chosen, but does not know that.',
    nodes: { server: 3, client: 1 },
    replacements: [
      { file: 'proposer.ts', from: 'firstUnchosen: firstUnchosen(self)', to: 'firstUnchosen: slot' },
    ],
    script: `
      timeout S1
      settle
      write a to S1
      write b to S1
    `,
  },
  {
    lemma: 'state-follows-log',
    says: 'As of position 3, S1 holds X=1, but the log up to there has produced X=2.',
    mutation: 'multi-paxos-older-request-executed',
  },
  {
    lemma: 'reply-follows-execution',
    says: 'S1 answers request 2 of C1 with “X=1”, but has not executed it.',
    nodes: { server: 3, client: 1 },
    replacements: [{ file: 'client-requests.ts', from: '>= c.message.seq', to: '> 0' }],
    script: `
      timeout S1
      settle
      ask C1 to write X=1 at S1
      settle
      ask C1 to write X=2 at S1
      settle
    `,
  },
  {
    lemma: 'request-numbers',
    says: 'C1 sends request 1 without saving that the number is used.',
    nodes: { server: 3, client: 1 },
    replacements: [
      {
        file: 'multi-paxos.ts',
        from: "clientOf('Kirsch & Amir 2008, Paxos for System Builders: clients')",
        to: "{ ...clientOf(''), durable: () => [] }",
      },
    ],
    script: 'submit X=1 to C1',
  },
];
