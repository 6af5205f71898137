/** The held-out mutations of Viewstamped Replication. Do not read this file if you work on the search. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'vr-last-normal-view-is-previous-view',
    protocol: 'vr',
    kind: 'wrong comparison',
    says: 'A replica that starts a view change records the view that it leaves as its last normal one, even if that view never started.',
    replacements: [
      {
        file: 'view-change.ts',
        from: "status: 'view-change',",
        to: "status: 'view-change', lastNormal: c.self.view,",
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop Prepare S1->S2
        settle
        fire patience of S2
        drop all
        partition S1 | S2 S3 C1
        fire patience of S2
        settle
      `,
    },
  },
  {
    id: 'vr-start-view-of-earlier-epoch',
    protocol: 'vr',
    kind: 'stale message',
    says: 'A replica checks the view-number of a StartView, but not its epoch.',
    replacements: [
      {
        file: 'epochs.ts',
        from: 'onMessage(UNSIGNED,',
        to: "onMessage(UNSIGNED.filter((type) => type !== 'StartView'),",
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { voters: 3 },
      violates: 'KEPT',
      script: `
        fire patience of S2
        run until S2 is primary of view 1
        delay StartView S2->S3 by 1s
        ask C1 to write members=S2 S3 S4 at S2
        settle
        partition S2 | S1 S3 S4 C1
        fire patience of S4
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'vr-recovery-of-committed-entries-only',
    protocol: 'vr',
    kind: 'state not restored',
    says: 'A primary sends a recovering replica only the committed part of its log.',
    replacements: [
      {
        file: 'recovery.ts',
        from: '{ log, commit: executed }',
        to: '{ log: log.cut(executed), commit: executed }',
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver Prepare S1->S2
        crash S2
        restart S2
        S1 S3 receive Recovery from S2
        S2 receives RecoveryResponse from S1 S3
        deliver PrepareOK S2->S1
        drop all
        partition S1 | S2 S3 C1
        fire patience of S2
        settle
      `,
    },
  },
  {
    id: 'vr-prepare-ok-covers-whole-log',
    protocol: 'vr',
    kind: 'wrong comparison',
    says: 'A primary takes a PrepareOK to acknowledge its latest operation, whichever op-number it names.',
    replacements: [
      {
        file: 'normal-operation.ts',
        from: 'Math.max(c.self.acknowledgedOps[c.from] ?? 0, c.message.n)',
        to: 'c.self.log.length',
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        ask C2 to write Y=2 at S1
        deliver ClientRequest C2->S1
        deliver Prepare S1->S2
        deliver PrepareOK S2->S1
        drop all
        partition S1 | S2 S3 C1
        fire patience of S2
        settle
      `,
    },
  },
  {
    id: 'vr-batch-after-gap-appended',
    protocol: 'vr',
    kind: 'missing check',
    says: 'A backup appends a batch without checking that it has the batches before it.',
    replacements: [{ file: 'state-transfer.ts', from: ' && after <= log.length;', to: ';' }],
    witness: {
      nodes: { server: 3, client: 1 },
      options: { batches: true },
      violates: 'AGREE',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop NewState S1->S2
        settle
        ask C1 to write X=2 at S1
        settle
      `,
    },
  },
  {
    id: 'vr-last-normal-view-kept-in-new-epoch',
    protocol: 'vr',
    kind: 'state not reset',
    says: 'A replica starts a new epoch in view 0, but keeps the last normal view of the old epoch.',
    replacements: [{ file: 'epochs.ts', from: 'lastNormal: 0,', to: '' }],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { voters: 3 },
      violates: 'KEPT',
      script: `
        fire patience of S2
        settle
        ask C1 to write members=S2 S3 S4 at S2
        settle
        ask C1 to write X=1 at S2
        deliver ClientRequest C1->S2
        drop Prepare S2->S3
        settle
        partition S2 | S1 S3 S4 C1
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'vr-requests-refused-after-reconfiguration',
    protocol: 'vr',
    kind: 'missing check',
    says: 'A primary refuses requests while its log ends in a reconfiguration, even one that began its own epoch.',
    replacements: [
      {
        file: 'epochs.ts',
        from: 'groupFrom(c, c.self.log.length)',
        to: 'groupAskedFor(c.self.log.at(c.self.log.length)?.command)',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { voters: 3 },
      completesWithin: 1000,
      script: `
        submit members=S2 S3 S4 to C1
        settle
        submit X=1 to C1
      `,
    },
  },
];
