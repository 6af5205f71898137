/** The mutations of PBFT that the search may be tuned on. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'pbft-prepare-of-primary-counts',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'A PREPARE from the primary counts toward the 2f of a prepared certificate.',
    replacements: [
      { file: 'normal-case.ts', from: 'c.proof.every(({ by }) => by !== primary(c)),', to: 'true,' },
      {
        file: 'view-change-checks.ts',
        from: "by.filter((id) => id !== primaryOf(says.view, c.idsOf('server')))",
        to: 'by',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      // Two certificates tie in the view change, and fingerprints decide the order. X=7 comes first.
      script: `
        S1 becomes Byzantine and says nothing
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        ask C2 to write X=7 at S1
        deliver ClientRequest C2->S1
        forge PrePrepare X=1 at 1 by S1 to S3 S4
        forge Commit X=1 at 1 by S1 to S4
        forge PrePrepare X=7 at 1 by S1 to S2
        forge Prepare X=7 at 1 by S1 to S2
        settle
        partition S4 | S1 S2 S3 C1 C2
        fire patience of S2
        fire patience of S3
        forge ViewChange 1 by S1 to S2
        settle
        forge Prepare X=7 at 1 in view 1 by S1 to S2 S3
        forge Commit X=7 at 1 in view 1 by S1 to S2 S3
        settle
      `,
    },
  },
  {
    id: 'pbft-new-view-accepted-twice',
    protocol: 'pbft',
    kind: 'repeated message',
    says: 'A backup processes a second NEW-VIEW for the view that it is in, and so forgets the PRE-PREPAREs that it has accepted.',
    replacements: [
      {
        file: 'view-change.ts',
        from: '(c.self.active ? c.message.view > c.self.view : c.message.view >= c.self.view)',
        to: 'c.message.view >= c.self.view',
      },
      {
        file: 'view-change.ts',
        from: '...enter(c, view, changes, orders),',
        to: 'forget<PbftBody>((said) => said === c.message), ...enter(c, view, changes, orders),',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S2 becomes Byzantine and says nothing
        submit X=1 to C1
        drop all
        fire retry of C1
        S2 S3 S4 receive ClientRequest from C1
        drop all
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 receive ClientRequest from C2
        drop all
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        drop all
        forge NewView 1 with (ViewChange 1 from S2 S3 S4) by S2 to S1 S3 S4
        forge PrePrepare X=1 at 1 in view 1 by S2 to S1 S3
        forge Commit X=1 at 1 in view 1 by S2 to S1
        settle
        crash S3
        restart S3
        forge NewView 1 with (ViewChange 1 from S2 S3 S4) by S2 to S3
        settle
        forge PrePrepare X=2 at 1 in view 1 by S2 to S3 S4
        forge Commit X=2 at 1 in view 1 by S2 to S4
        settle
      `,
    },
  },
  {
    id: 'pbft-prepares-during-view-change',
    protocol: 'pbft',
    kind: 'stale message',
    says: 'A replica that has sent VIEW-CHANGE still prepares the requests of the view that it has left.',
    replacements: [
      { file: 'view-change.ts', from: 'active: false, orders: [], timed', to: 'active: false, timed' },
      {
        file: 'normal-case.ts',
        from: 'c.self.active &&\n      c.self.orders.some(',
        to: 'c.self.orders.some(',
      },
      { file: 'normal-case.ts', from: 'by !== primary(c)),', to: 'by !== primary(c, c.message.view)),' },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        drop all PrePrepare
        fire patience of S3
        fire patience of S4
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 receives Commit from S3 S4
        drop all Commit
        settle
      `,
    },
  },
  {
    id: 'pbft-certificates-dropped-in-new-view',
    protocol: 'pbft',
    kind: 'state not restored',
    says: 'A replica discards its prepared certificates when it enters a view.',
    replacements: [
      {
        file: 'view-change.ts',
        from: '    active: true,\n    orders,',
        to: '    active: true,\n    prepared: [],\n    orders,',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        submit X=2 to C2
        drop all
        fire retry of C2
        S3 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 receives Commit from S3 S4
        drop all
        partition S1 | S2 S3 S4 C1 C2
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        S3 S4 receive NewView from S2
        drop all
        fire retry of C2
        S3 S4 receive ClientRequest from C2
        drop all
        fire patience of S3
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'pbft-certificates-not-on-disk',
    protocol: 'pbft',
    kind: 'state not restored',
    says: 'A replica loses its prepared certificates in a crash.',
    replacements: [
      {
        file: 'replica.ts',
        from: 'Object.keys(newReplica) as',
        to: "Object.keys(newReplica).filter((field) => field !== 'prepared') as",
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 S3 S4 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 receives Commit from S3 S4
        drop all
        partition S1 | S2 S3 S4 C1 C2
        crash S3
        restart S3
        crash S4
        restart S4
        fire patience of S3
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'pbft-commits-matched-by-number',
    protocol: 'pbft',
    kind: 'missing check',
    says: 'A replica counts COMMITs by sequence number alone, whatever their view and request.',
    replacements: [
      {
        file: 'normal-case.ts',
        from: 'needed: commitQuorum,',
        to: 'needed: commitQuorum, same: ({ n }) => n,',
      },
      {
        file: 'normal-case.ts',
        from: 'isSameOrder(says, c.message)),\n    then: (c) => commit(c, c.message),',
        to: 'says.n === c.message.n),\n    then: (c) => commit(c, c.self.prepared.find(({ says }) => says.n === c.message.n)!.says),',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 S3 S4 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 receives Prepare from S3 S4
        drop all
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        drop all ViewChange
        drop NewView S2->S1
        settle
      `,
    },
  },
  {
    id: 'pbft-checkpoints-matched-by-number',
    protocol: 'pbft',
    kind: 'missing check',
    says: 'A replica counts CHECKPOINT messages by sequence number, without comparing their states.',
    replacements: [
      {
        file: 'checkpoints.ts',
        from: 'needed: checkpointQuorum,',
        to: 'needed: checkpointQuorum, same: ({ n }) => n,',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { checkpoint: 1 },
      violates: 'RESULT',
      script: `
        S2 becomes Byzantine and says nothing
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 S3 receive Commit from S1 S3 S4
        forge Checkpoint at 1 with X=999 by S2 to S4
        S4 receives Checkpoint from S1 S2 S3
      `,
    },
  },
  {
    id: 'pbft-transfer-omits-sessions',
    protocol: 'pbft',
    kind: 'state not restored',
    says: 'A replica that adopts a checkpoint takes its values, but not the last reply to each client.',
    replacements: [{ file: 'shared-steps.ts', from: '...there,', to: 'machine: there.machine,' }],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { checkpoint: 1 },
      violates: 'RESULT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop PrePrepare S1->S4
        settle
      `,
    },
  },
  {
    id: 'pbft-last-prepared-left-out',
    protocol: 'pbft',
    kind: 'wrong comparison',
    says: 'The PRE-PREPAREs of a new view stop one short of the highest prepared sequence number.',
    replacements: [
      {
        file: 'view-change-checks.ts',
        from: '{ length: to - from }',
        to: '{ length: Math.max(0, to - from - 1) }',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 receives Commit from S3 S4
        drop all
        partition S1 | S2 S3 S4 C1 C2
        fire patience of S3
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'pbft-no-timer-for-new-view',
    protocol: 'pbft',
    kind: 'missing timer',
    says: 'A replica waits for a NEW-VIEW without a timer.',
    replacements: [
      {
        file: 'view-change.ts',
        from: "!c.self.active &&\n      !c.isRunning('patience') &&",
        to: 'false &&',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      completesWithin: 1000,
      script: `
        submit X=1 to C1
        drop all
        fire retry of C1
        S1 S2 S3 S4 receive ClientRequest from C1
        drop all
        fire patience of S3
        fire patience of S4
        S1 S2 receive ViewChange from S3 S4
        drop all NewView
        drop all PrePrepare
        settle
      `,
    },
  },
  {
    id: 'pbft-no-timer-after-entering-view',
    protocol: 'pbft',
    kind: 'missing timer',
    says: 'A replica that enters a view stops its timer, although requests are waiting.',
    replacements: [
      {
        file: 'view-change.ts',
        from: "...(entered.waiting.length > 0 ? [startViewTimer(c, entered)] : [stop('patience')]),",
        to: "stop('patience'),",
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      completesWithin: 1000,
      script: `
        submit X=1 to C1
        drop all
        fire retry of C1
        S1 S2 S3 S4 receive ClientRequest from C1
        drop all
        fire patience of S3
        fire patience of S4
        S1 S2 receive ViewChange from S3 S4
        drop all PrePrepare
        settle
      `,
    },
  },
  {
    id: 'pbft-pre-prepare-from-anyone',
    protocol: 'pbft',
    kind: 'missing check',
    says: 'A backup accepts a PRE-PREPARE from a replica that is not the primary.',
    replacements: [{ file: 'normal-case.ts', from: 'c.from === primary(c) &&', to: '' }],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      // Two certificates tie in the view change, and fingerprints decide the order. X=7 comes first.
      script: `
        S4 becomes Byzantine and says nothing
        submit X=7 to C2
        drop all
        fire retry of C2
        S4 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver PrePrepare S1->S3
        deliver PrePrepare S1->S4
        forge Prepare X=1 at 1 by S4 to S1 S3
        S1 S3 receive Prepare from S3 S4
        forge Commit X=1 at 1 by S4 to S1
        S1 receives Commit from S3 S4
        drop all
        partition S1 | S2 S3 S4 C1 C2
        forge PrePrepare X=7 at 1 by S4 to S2
        forge Prepare X=7 at 1 by S4 to S2
        settle
        fire patience of S2
        fire patience of S3
        forge ViewChange 1 by S4 to S2
        settle
        forge Prepare X=7 at 1 in view 1 by S4 to S2 S3
        forge Commit X=7 at 1 in view 1 by S4 to S2 S3
        settle
      `,
    },
  },
  {
    id: 'pbft-repeated-prepare-signer',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'The check of a prepared certificate counts signatures instead of signers.',
    replacements: [
      {
        file: 'view-change-checks.ts',
        from: "new Set(by.filter((id) => id !== primaryOf(says.view, c.idsOf('server')))).size",
        to: "by.filter((id) => id !== primaryOf(says.view, c.idsOf('server'))).length",
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S2 becomes Byzantine and says nothing
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 receives Commit from S3 S4
        drop all
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        drop all
        forge NewView 1 with (ViewChange 1 with (Prepare X=2 at 1 in view 0 from S2 S2) from S2) (ViewChange 1 from S3 S4) by S2 to S3 S4
        forge Commit X=2 at 1 in view 1 by S2 to S3 S4
        settle
      `,
    },
  },
  {
    id: 'pbft-checkpoint-proof-unchecked',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'A replica does not check the proof of the stable checkpoint in a VIEW-CHANGE.',
    replacements: [
      { file: 'view-change-checks.ts', from: 'if (stable && !provesStable(c, stable))', to: 'if (false)' },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      violates: 'RESULT',
      script: `
        S2 becomes Byzantine and says nothing
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 S3 S4 receive Prepare from S1 S3 S4
        S1 receives Commit from S3 S4
        drop all
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        drop all
        forge NewView 1 with (ViewChange 1 with (Checkpoint at 1 with X=999 from S2) from S2) (ViewChange 1 from S3 S4) by S2 to S3
        settle
      `,
    },
  },
  {
    id: 'pbft-view-changes-of-another-view',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'A backup does not check that the VIEW-CHANGE messages in a NEW-VIEW are for that view.',
    replacements: [
      { file: 'view-change-checks.ts', from: 'if (body.view !== view) return', to: 'if (false) return' },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S2 becomes Byzantine and says nothing
        submit X=1 to C1
        drop all
        fire retry of C1
        S2 S3 S4 receive ClientRequest from C1
        drop all
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 receive ClientRequest from C2
        drop all
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        drop all
        forge NewView 1 with (ViewChange 1 from S2 S3 S4) by S2 to S1 S3 S4
        forge PrePrepare X=1 at 1 in view 1 by S2 to S1 S3
        forge Commit X=1 at 1 in view 1 by S2 to S1
        settle
        forge NewView 5 with (ViewChange 1 from S2 S3 S4) by S2 to S3 S4
        forge PrePrepare X=2 at 1 in view 5 by S2 to S3 S4
        forge Commit X=2 at 1 in view 5 by S2 to S3 S4
        settle
      `,
    },
  },
  {
    id: 'pbft-view-change-not-resent',
    protocol: 'pbft',
    kind: 'missing retransmission',
    says: 'A replica never resends its VIEW-CHANGE.',
    replacements: [
      {
        file: 'requests.ts',
        from: "...(c.self.active ? [] : [sendSigned(all(c), viewChangeOf(c.self, c.isEnabled('BSW-CARRY')))]),",
        to: '',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      completesWithin: 1000,
      script: `
        submit X=1 to C1
        drop all
        fire retry of C1
        S1 S2 S3 S4 receive ClientRequest from C1
        drop all
        fire patience of S1
        fire patience of S2
        fire patience of S3
        fire patience of S4
        drop all
      `,
    },
  },
];
