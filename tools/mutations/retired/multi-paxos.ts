/** The retired mutations of Multi-Paxos. They were once held out, and the search has seen them since. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'multi-paxos-first-unchosen-learned',
    protocol: 'multi-paxos',
    kind: 'wrong comparison',
    says: 'A follower marks the slots up to and including the leader’s first unchosen slot as chosen.',
    replacements: [
      {
        file: 'learner.ts',
        from: 'self.log.entries(self.chosen + 1, message.firstUnchosen - 1)',
        to: 'self.log.entries(self.chosen + 1, message.firstUnchosen)',
      },
    ],
    witness: {
      nodes: { server: 5 },
      violates: 'X3',
      script: `
        elect S1
        settle
        write a to S1
        deliver Accept S1->S2
        drop all
        heartbeat S1
        deliver Heartbeat S1->S2
      `,
    },
  },
  {
    id: 'multi-paxos-whole-log-replayed',
    protocol: 'multi-paxos',
    kind: 'state not restored',
    says: 'A restarted server replays its log up to the first empty slot, as if all that it accepted were chosen.',
    replacements: [
      {
        file: 'proposer.ts',
        from: "then: () => [start('election')],",
        to: "then: ({ self }) => { let { chosen } = self; while (self.log.at(chosen + 1)) chosen++; return [set<ServerState>({ chosen, chosenAfterGap: self.chosenAfterGap.filter((slot) => slot > chosen) }), start('election')]; },",
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X3',
      script: `
        elect S1
        write a to S1
        drop all
        crash S1
        elect S2 with S3
        write b to S2
        accept 1 from S2 with S3
        restart S1
      `,
    },
  },
  {
    id: 'multi-paxos-prepare-from-end-of-log',
    protocol: 'multi-paxos',
    kind: 'wrong comparison',
    says: 'A candidate asks only about the slots after the end of its log, and not from its first unchosen slot.',
    replacements: [
      {
        file: 'proposer.ts',
        from: 'prepareFrom(c, ballot, from, c.peers)',
        to: 'prepareFrom(c, ballot, c.self.log.length + 1, c.peers)',
      },
      {
        file: 'proposer.ts',
        from: 'self.leading?.asking ?? firstUnchosen(self)',
        to: 'self.leading?.asking ?? self.log.length + 1',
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
        accept 1 from S2 with S3
        drop all
        crash S1
        restart S1
        elect S1 with S3
        accept 1 from S1 with S3
      `,
    },
  },
  {
    id: 'multi-paxos-one-promise-adopted',
    protocol: 'multi-paxos',
    kind: 'missing check',
    says: 'A new leader adopts the values of the one most up-to-date Promise, instead of merging slot by slot.',
    replacements: [
      {
        file: 'phase1.ts',
        from: 'for (const { slot, ballot, entry } of reports) {',
        to: 'const top = (one: ReceivedPromise) => Math.max(0, ...one.reports.map(({ ballot }) => ballot)); const end = (one: ReceivedPromise) => one.reports.at(-1)?.slot ?? 0; const [best] = promises.toSorted((a, b) => top(b) - top(a) || end(b) - end(a)); for (const { slot, ballot, entry } of best!.reports) {',
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S1
        write a to S1
        write b to S1
        accept 1 from S1 with S2
        accept 2 from S1 with S3
        drop all
        elect S3 with S2
        accept 1 from S3 with S2
      `,
    },
  },
  {
    id: 'multi-paxos-new-ballot-without-phase-1',
    protocol: 'multi-paxos',
    kind: 'missing check',
    says: 'After a Nack, a leader retries its open slots in a higher ballot without running phase 1 for it.',
    replacements: [
      {
        file: 'proposer.ts',
        from: 'then: ({ self, message }) => {\n      const patience =',
        to: "then: (c) => { const { self, message } = c; if (self.leading?.asking === 0) { const ballot = ballotAfter(Math.max(self.heard, message.np), c.idsOf('server').indexOf(c.id) + 1, c.size); const next = firstUnchosen(self); const forced = { ...self.leading.forced, ...Object.fromEntries(self.log.entries(next)) }; return [set<ServerState>({ ballot, np: ballot, heard: ballot, leading: { ...self.leading, next, forced } })]; }\n      const patience =",
      },
    ],
    witness: {
      nodes: { server: 3 },
      violates: 'X1',
      script: `
        elect S1
        settle
        elect S2 with S3
        write b to S2
        accept 1 from S2 with S3
        drop all
        write a to S1
        deliver Accept S1->S3
        deliver Nack S3->S1
        deliver Accept S1->S3
      `,
    },
  },
  {
    id: 'multi-paxos-older-request-executed',
    protocol: 'multi-paxos',
    kind: 'stale message',
    says: 'A server recognizes only a client’s latest request as a duplicate, and takes an older one for new.',
    replacements: [
      { file: 'client-requests.ts', from: '?? 0) >= c.message.seq', to: '?? 0) === c.message.seq' },
      {
        file: 'client-requests.ts',
        from: "execution(entry, self, c.isEnabled('PSW-DEDUP'))",
        to: "execution(entry, self, c.isEnabled('PSW-DEDUP') && self.sessions[entry.client!]?.seq === entry.seq)",
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      violates: 'X8',
      script: `
        elect S1
        settle
        ask C1 to write X=1 at S1
        duplicate ClientRequest C1->S1
        deliver ClientRequest C1->S1
        accept 1 from S1 with S2 S3
        deliver ClientReply S1->C1
        ask C1 to write X=2 at S1
        deliver last ClientRequest C1->S1
        accept 2 from S1 with S2 S3
        settle
      `,
    },
  },
  {
    id: 'multi-paxos-repeated-accept-unanswered',
    protocol: 'multi-paxos',
    kind: 'repeated message',
    says: 'An acceptor drops an Accept that it has already accepted, without sending Accepted again.',
    replacements: [
      {
        file: 'acceptor.ts',
        from: '...to.map((peer) => send(peer, body)),',
        to: '...(mine === cell ? [] : to.map((peer) => send(peer, body))),',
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
        S2 S3 receive Accept from S1
        drop all
      `,
    },
  },
  {
    id: 'multi-paxos-next-slot-kept',
    protocol: 'multi-paxos',
    kind: 'state not reset',
    says: 'A server that becomes leader again continues from the next slot of its earlier ballot.',
    replacements: [
      {
        file: 'shared-steps.ts',
        from: 'set<ServerState>(followerReset)',
        to: 'set<ServerState>({ ...followerReset, next: self.leading?.next ?? self.next })',
      },
      {
        file: 'proposer.ts',
        from: 'next: (patch.chosen ?? c.self.chosen) + 1,',
        to: 'next: Math.max(c.self.next, (patch.chosen ?? c.self.chosen) + 1),',
      },
      { file: 'server.ts', from: 'leading: null,', to: 'leading: null, next: 1,' },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      completesWithin: 1000,
      script: `
        elect S1
        settle
        write a to S1
        drop all
        timeout S2
        deliver Prepare S2->S1
        drop all
        elect S1
        submit X=1 to C1
      `,
    },
  },
];
