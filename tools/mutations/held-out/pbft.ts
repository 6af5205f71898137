/** The held-out mutations of PBFT. Do not read this file if you work on the search. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'pbft-quorum-ignores-extra-replicas',
    protocol: 'pbft',
    kind: 'wrong comparison',
    says: 'A quorum is 2f + 1 even if there are more than 3f + 1 replicas.',
    replacements: [
      {
        file: 'quorums.ts',
        from: 'c.size - assumedFaults(c, c.size)',
        to: '2 * assumedFaults(c, c.size) + 1',
      },
    ],
    witness: {
      nodes: { server: 5, client: 2 },
      violates: 'AGREE',
      script: `
        S1 becomes Byzantine and says nothing
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        ask C2 to write X=2 at S1
        deliver ClientRequest C2->S1
        forge PrePrepare X=1 at 1 by S1 to S2 S3
        forge Commit X=1 at 1 by S1 to S2 S3
        settle
        forge PrePrepare X=2 at 1 by S1 to S4 S5
        forge Commit X=2 at 1 by S1 to S4 S5
        settle
      `,
    },
  },
  {
    id: 'pbft-pre-prepares-not-on-disk',
    protocol: 'pbft',
    kind: 'state not restored',
    says: 'A replica keeps its certificates in a crash, but forgets which PRE-PREPAREs it has accepted.',
    replacements: [
      {
        file: 'replica.ts',
        from: 'Object.keys(newReplica)',
        to: "Object.keys(newReplica).filter((key) => key !== 'orders')",
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S1 becomes Byzantine and says nothing
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        ask C2 to write X=2 at S1
        deliver ClientRequest C2->S1
        forge PrePrepare X=1 at 1 by S1 to S2 S3
        forge Commit X=1 at 1 by S1 to S2 S3
        settle
        crash S3
        restart S3
        forge PrePrepare X=2 at 1 by S1 to S3 S4
        forge Commit X=2 at 1 by S1 to S3 S4
        settle
      `,
    },
  },
  {
    id: 'pbft-view-change-counted-twice',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'A backup counts the VIEW-CHANGE messages in a NEW-VIEW, and not their senders.',
    replacements: [
      {
        file: 'view-change-checks.ts',
        from: 'const { size } = new Set(changes.map(({ by }) => by));',
        to: 'const size = changes.length;',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S2 becomes Byzantine and says nothing
        partition S4 | S1 S2 S3 C1 C2
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        settle
        forge Prepare X=1 at 1 by S2 to S1 S3
        forge Commit X=1 at 1 by S2 to S1
        settle
        partition S1 | S2 S3 S4 C1 C2
        submit X=2 to C2
        fire retry of C2
        settle
        forge NewView 1 with (ViewChange 1 from S2 S2 S2) by S2 to S3 S4
        settle
        forge PrePrepare X=2 at 1 in view 1 by S2 to S3 S4
        forge Commit X=2 at 1 in view 1 by S2 to S4
        settle
      `,
    },
  },
  {
    id: 'pbft-new-view-may-omit-requests',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'A backup checks each PRE-PREPARE in a NEW-VIEW, but not that the list is complete.',
    replacements: [
      {
        file: 'view-change-checks.ts',
        from: 'fingerprintOf(ordersFrom(c, view, changes))',
        to: 'fingerprintOf(ordersFrom(c, view, changes).slice(0, orders.length))',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S2 becomes Byzantine and says nothing
        partition S4 | S1 S2 S3 C1 C2
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        settle
        forge Prepare X=1 at 1 by S2 to S1 S3
        forge Commit X=1 at 1 by S2 to S1
        settle
        partition S1 | S2 S3 S4 C1 C2
        submit X=2 to C2
        fire retry of C2
        settle
        fire patience of S3
        fire patience of S4
        settle
        forge NewView 1 with (ViewChange 1 from S2 S3 S4) ordering nothing by S2 to S3 S4
        settle
        forge PrePrepare X=2 at 1 in view 1 by S2 to S3 S4
        forge Commit X=2 at 1 in view 1 by S2 to S4
        settle
      `,
    },
  },
  {
    id: 'pbft-executed-requests-not-reported',
    protocol: 'pbft',
    kind: 'wrong comparison',
    says: 'A VIEW-CHANGE carries the certificates above the last executed request, and not all those above the stable checkpoint.',
    replacements: [
      {
        file: 'shared-steps.ts',
        from: '{ view, proof, prepared }',
        to: '{ view, proof, prepared, executed }',
      },
      {
        file: 'shared-steps.ts',
        from: 'carries ? prepared :',
        to: 'carries ? prepared.filter(({ says }) => says.n > executed) :',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      violates: 'AGREE',
      script: `
        partition S2 | S1 S3 S4 C1
        submit X=1 to C1
        settle
        partition S1 | S2 S3 S4 C1
        submit X=2 to C1
        fire retry of C1
        settle
        fire patience of S3
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'pbft-tentative-execution-skips-gap',
    protocol: 'pbft',
    kind: 'missing check',
    says: 'A replica executes a prepared request tentatively although an earlier sequence number is still open.',
    replacements: [
      {
        file: 'optimizations.ts',
        from: 'const next = self.executed + 1;',
        to: 'const next = self.prepared.find(({ says }) => says.n > self.executed)?.says.n;',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      options: { answers: 'prepare' },
      violates: 'TOLD',
      script: `
        ask C1 to write a at S1
        deliver ClientRequest C1->S1
        ask C2 to write a at S1
        deliver ClientRequest C2->S1
        deliver last PrePrepare S1->S2
        deliver last PrePrepare S1->S3
        deliver last PrePrepare S1->S4
        S2 S3 S4 receive Prepare from S2 S3 S4
        C2 receives EarlyReply from S2 S3 S4
        settle
      `,
    },
  },
  {
    id: 'pbft-new-view-renumbers-requests',
    protocol: 'pbft',
    kind: 'wrong comparison',
    says: 'A new view closes gaps by giving the prepared requests consecutive sequence numbers.',
    replacements: [
      {
        file: 'view-change-checks.ts',
        from: "if (!best && !c.isEnabled('BSW-NULL')) return [];",
        to: 'if (!best) return [];',
      },
      {
        file: 'view-change-checks.ts',
        from: '?? NULL_REQUEST }]; });',
        to: '}]; }).map((order, i) => ({ ...order, n: from + i + 1 }));',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        partition S2 | S1 S3 S4 C1 C2
        ask C2 to write Y=2 at S1
        deliver ClientRequest C2->S1
        settle
        heal
        fire patience of S3
        fire patience of S4
        settle
        fire retry of C1
        settle
      `,
    },
  },
  {
    id: 'pbft-numbering-restarts-after-checkpoint',
    protocol: 'pbft',
    kind: 'state not restored',
    says: 'A primary takes the next sequence number from its log alone, which a stable checkpoint may have emptied.',
    replacements: [
      { file: 'shared-steps.ts', from: 'Math.max(stable, ...orders', to: 'Math.max(0, ...orders' },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { checkpoint: 1 },
      completesWithin: 1000,
      script: `
        submit X=1 to C1
        settle
        submit X=2 to C1
      `,
    },
  },
];
