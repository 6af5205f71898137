/** The mutations of Multi-Paxos that the search may be tuned on. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'multi-paxos-stale-promise',
    protocol: 'multi-paxos',
    kind: 'stale message',
    says: 'A candidate counts a Promise for one of its earlier ballots.',
    replacements: [
      {
        file: 'proposer.ts',
        from: 'message.ballot !== self.ballot || self.promises.some',
        to: 'self.promises.some',
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        timeout S1
        deliver Prepare S1->S2
        drop all Prepare
        elect S3 with S2
        write a to S3
        accept 1 from S3 with S2
        timeout S1
        drop all Prepare
        deliver Promise S2->S1
        write b to S1
        accept 1 from S1 with S2
      `,
    },
  },
  {
    id: 'multi-paxos-repeated-promise',
    protocol: 'multi-paxos',
    kind: 'repeated message',
    says: 'A candidate counts a duplicated Promise twice.',
    replacements: [
      {
        file: 'proposer.ts',
        from: 'message.ballot !== self.ballot || self.promises.some((heard) => heard.from === from)',
        to: 'message.ballot !== self.ballot',
      },
    ],
    witness: {
      nodes: { server: 5 },
      violates: 'X1',
      script: `
        elect S1 with S2 S3
        write a to S1
        accept 1 from S1 with S2 S3
        drop all
        timeout S4
        deliver Prepare S4->S5
        duplicate Promise S5->S4
        S4 receives Promise from S5
        write b to S4
        accept 1 from S4 with S3 S5
      `,
    },
  },
  {
    id: 'multi-paxos-repeated-accepted',
    protocol: 'multi-paxos',
    kind: 'repeated message',
    says: 'A server counts a repeated Accepted twice.',
    replacements: [
      {
        file: 'learner.ts',
        from: 'const tallies = withAcceptances(self.tallies, { slot, ballot, entry, by: [from] });',
        to: 'const tallies = tallyOf(self.tallies, slot)?.ballot === ballot ? self.tallies.map((one) => (one.slot === slot ? { ...one, by: [...one.by, from] } : one)) : withAcceptances(self.tallies, { slot, ballot, entry, by: [from] });',
      },
    ],
    witness: {
      nodes: { server: 5 },
      violates: 'X3',
      script: `
        elect S1
        write a to S1
        deliver Accept S1->S2
        duplicate Accepted S2->S1
        S1 receives Accepted from S2
      `,
    },
  },
  {
    id: 'multi-paxos-tally-not-reset',
    protocol: 'multi-paxos',
    kind: 'state not reset',
    says: 'A learner keeps the acceptances that it has counted for a slot when a higher ballot appears.',
    replacements: [
      { file: 'tallies.ts', from: 'tally?.ballot === ballot ? tally.by : []', to: 'tally?.by ?? []' },
      {
        file: 'tallies.ts',
        from: 'if (joined.length === by.length)',
        to: 'if (joined.length === by.length && tally?.ballot === ballot)',
      },
    ],
    witness: {
      nodes: { server: 5 },
      options: { learn: 'all' },
      violates: 'X3',
      script: `
        elect S1
        write a to S1
        drop all
        elect S2 with S3 S4
        write b to S2
        deliver Accept S2->S3
        deliver Accepted S3->S2
        drop all
        elect S4 with S1 S5
        accept 1 from S4 with S2
      `,
    },
  },
  {
    id: 'multi-paxos-own-votes-ignored',
    protocol: 'multi-paxos',
    kind: 'missing check',
    says: 'A candidate counts its own promise, but leaves out the values that it has accepted itself.',
    replacements: [
      { file: 'proposer.ts', from: 'reports: reportsOf(c.self, from) }]', to: 'reports: [] }]' },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S1
        write a to S1
        accept 1 from S1 with S2
        drop all
        elect S2 with S3
        write b to S2
        accept 1 from S2 with S3
      `,
    },
  },
  {
    id: 'multi-paxos-ballot-not-restored',
    protocol: 'multi-paxos',
    kind: 'state not restored',
    says: 'A restarted server chooses its next ballot without regard to the promise on its disk.',
    replacements: [
      {
        file: 'proposer.ts',
        from: 'Math.max(self.np, self.heard, self.ballot)',
        to: 'Math.max(self.heard, self.ballot)',
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S2 with S1
        drop all
        crash S1
        restart S1
        elect S1 with S3
        write a to S1
        accept 1 from S1 with S3
        write b to S2
        accept 1 from S2 with S3
      `,
    },
  },
  {
    id: 'multi-paxos-report-skips-first-slot',
    protocol: 'multi-paxos',
    kind: 'wrong comparison',
    says: 'A Promise reports the slots after the requested one, and leaves that one out.',
    replacements: [
      { file: 'acceptor.ts', from: 'reportsOf(self, from) : []', to: 'reportsOf(self, from + 1) : []' },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S1
        write a to S1
        accept 1 from S1 with S2
        drop all
        elect S3 with S2
        write b to S3
        accept 1 from S3 with S2
      `,
    },
  },
  {
    id: 'multi-paxos-ranked-by-first-ballot',
    protocol: 'multi-paxos',
    kind: 'wrong comparison',
    says: 'A new leader ranks reports by the ballot that first proposed the value, and not by the one that accepted it.',
    replacements: [
      {
        file: 'phase1.ts',
        from: 'largest ? a.ballot > b.ballot',
        to: 'largest ? a.entry.since > b.entry.since',
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S1
        write a to S1
        drop all
        elect S2 with S3
        write b to S2
        drop all
        elect S3 with S1
        accept 1 from S3 with S1
        drop all
        crash S2
        restart S2
        elect S2 with S1
        accept 1 from S2 with S1
      `,
    },
  },
  {
    id: 'multi-paxos-chosen-slots-not-reported',
    protocol: 'multi-paxos',
    kind: 'missing check',
    says: 'A Promise leaves out the slots that its sender knows to be chosen.',
    replacements: [
      {
        file: 'acceptor.ts',
        from: 'reportsOf(self, from) : []',
        to: 'reportsOf(self, from).filter(({ known }) => !known) : []',
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S1
        write a to S1
        accept 1 from S1 with S2
        drop all
        elect S3 with S1
        write b to S3
        accept 1 from S3 with S2
      `,
    },
  },
  {
    id: 'multi-paxos-reply-not-resent',
    protocol: 'multi-paxos',
    kind: 'missing retransmission',
    says: 'A leader drops a request that it has already executed, without resending the reply.',
    replacements: [
      {
        file: 'client-requests.ts',
        from: 'send(from, replyOk(id, message.seq, self.sessions[from]!.response)),',
        to: '',
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      completesWithin: 1000,
      script: `
        elect S1
        settle
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        accept 1 from S1 with S2 S3
        drop all
      `,
    },
  },
  {
    id: 'multi-paxos-stale-accepted',
    protocol: 'multi-paxos',
    kind: 'stale message',
    says: 'An Accepted for an earlier ballot counts toward the current proposal for its slot.',
    replacements: [
      {
        file: 'learner.ts',
        from: 'knows(self, message.slot) || (tallyOf(self.tallies, message.slot)?.ballot ?? 0) > message.ballot',
        to: 'knows(self, message.slot)',
      },
      {
        file: 'learner.ts',
        from: 'const { ballot, slot, entry } = message;',
        to: 'const open = tallyOf(self.tallies, message.slot); const { ballot, slot, entry } = open && open.ballot > message.ballot ? open : message;',
      },
    ],
    witness: {
      nodes: { server: 5 },
      violates: 'X3',
      script: `
        elect S1
        write a to S1
        deliver Accept S1->S2
        drop all Accept
        elect S3 with S4 S5
        write b to S3
        drop all Accept
        crash S1
        restart S1
        elect S1 with S3 S4
        accept 1 from S1 with S4
        deliver Accepted S2->S1
      `,
    },
  },
  {
    id: 'multi-paxos-same-value-keeps-ballot',
    protocol: 'multi-paxos',
    kind: 'state not reset',
    says: 'An acceptor that accepts the same value again keeps its earlier ballot.',
    replacements: [
      {
        file: 'acceptor.ts',
        from: 'mine?.ballot === ballot && mine.entry === entry',
        to: 'mine?.entry === entry',
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X5',
      script: `
        elect S1
        write a to S1
        drop all
        elect S2 with S3
        write b to S2
        drop all
        elect S3 with S1
        accept 1 from S3 with S1
        drop all
        crash S2
        restart S2
        elect S2 with S1
        accept 1 from S2 with S1
      `,
    },
  },
  {
    id: 'multi-paxos-chosen-value-not-stored',
    protocol: 'multi-paxos',
    kind: 'state not reset',
    says: 'A server that learns the chosen value of a slot keeps the value that it had accepted there.',
    replacements: [
      { file: 'learned.ts', from: 'if (!mine || !isSameValue(mine.entry, entry))', to: 'if (!mine)' },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X7',
      script: `
        elect S1
        write a to S1
        drop all
        elect S2 with S3
        write b to S2
        accept 1 from S2 with S3
        drop all
        beat S2
      `,
    },
  },
  {
    id: 'multi-paxos-resends-only-once',
    protocol: 'multi-paxos',
    kind: 'missing timer',
    says: 'A leader does not restart its retransmission timer after resending.',
    replacements: [{ file: 'proposer.ts', from: ": [...plan, start('resend')];", to: ': plan;' }],
    witness: {
      nodes: { server: 3, client: 1 },
      completesWithin: 1000,
      script: `
        elect S1
        settle
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        fire resend of S1
        drop all
      `,
    },
  },
  {
    id: 'multi-paxos-resend-stopped-early',
    protocol: 'multi-paxos',
    kind: 'missing retransmission',
    says: 'A leader stops its retransmission timer when one slot is chosen, although others are open.',
    replacements: [
      {
        file: 'learner.ts',
        from: "patch.tallies?.length === 0 && c.isRunning('resend')",
        to: "c.isRunning('resend')",
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      completesWithin: 1000,
      script: `
        elect S1
        settle
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        ask C2 to write Y=2 at S1
        settle
      `,
    },
  },
];
