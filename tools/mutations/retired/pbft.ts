/** The retired mutations of PBFT. They were once held out, and the search has seen them since. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'pbft-new-view-from-earliest-checkpoint',
    protocol: 'pbft',
    kind: 'wrong comparison',
    says: 'A new view starts from the earliest stable checkpoint in its VIEW-CHANGE messages, as the name min-s suggests, and not from the latest.',
    replacements: [
      {
        file: 'view-change-checks.ts',
        from: '(stable && stable.says.n > (best?.says.n ?? 0) ? stable : best),\n    null,',
        to: '((stable?.says.n ?? 0) < (best?.says.n ?? 0) ? stable : best),\n    changes[0]?.body.stable ?? null,',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { checkpoint: 1 },
      violates: 'AGREE',
      script: `
        partition S2 | S1 S3 S4 C1
        ask C1 to write X=1 at S1
        settle
        ask C1 to write X=2 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S3 S4 receive Prepare from S3 S4
        drop all
        partition S1 | S2 S3 S4 C1
        fire patience of S3
        fire patience of S4
        settle
      `,
    },
  },
  {
    id: 'pbft-tentative-execution-not-undone',
    protocol: 'pbft',
    kind: 'state not restored',
    says: 'When a view ends, a replica forgets its tentative execution but keeps the effects on its state.',
    replacements: [
      {
        file: 'optimizations.ts',
        from: 'set<ReplicaState>({ tentative: null }),',
        to: 'set<ReplicaState>({ tentative: null, ...execution(self.tentative!.request, self, true).patch }),',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      options: { answers: 'prepare' },
      violates: 'RESULT',
      script: `
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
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
        settle
      `,
    },
  },
  {
    id: 'pbft-reminder-counts-in-new-view',
    protocol: 'pbft',
    kind: 'unchecked certificate',
    says: 'A backup accepts a NEW-VIEW whose quorum includes a reminder, which carries no certificates.',
    replacements: [
      { file: 'view-change-checks.ts', from: 'if (body.reminder) return', to: 'if (false) return' },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        S2 becomes Byzantine and says nothing
        submit X=2 to C2
        drop all
        fire retry of C2
        S2 S4 receive ClientRequest from C2
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S2 S3 receive PrePrepare from S1
        forge Prepare X=1 at 1 by S2 to S1 S3
        S1 S3 receive Prepare from S2 S3
        forge Commit X=1 at 1 by S2 to S1
        S1 receives Commit from S2 S3
        drop all
        fire patience of S3
        fire patience of S4
        S2 receives ViewChange from S3 S4
        drop all
        forge NewView 1 with (ViewChange 1 from S2 S3 S4) by S2 to S1
        deliver NewView S2->S1
        drop all
        fire retry of C1
        fire retry of C1
        S1 receives ClientRequest from C1
        deliver ViewChange S1->S2
        drop all
        forge NewView 1 with (ViewChange 1 reminder from S1) (ViewChange 1 from S2 S4) by S2 to S3 S4
        forge PrePrepare X=2 at 1 in view 1 by S2 to S3 S4
        forge Commit X=2 at 1 in view 1 by S2 to S4
        settle
      `,
    },
  },
  {
    id: 'pbft-pre-prepare-of-any-view',
    protocol: 'pbft',
    kind: 'missing check',
    says: 'A backup checks that a PRE-PREPARE comes from its primary, but not that it names the current view.',
    replacements: [
      { file: 'normal-case.ts', from: 'view === c.self.view &&\n        c.from ===', to: 'c.from ===' },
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
        forge PrePrepare X=1 at 1 by S1 to S2 S4
        forge Commit X=1 at 1 by S1 to S4
        forge PrePrepare X=2 at 1 in view 1 by S1 to S3
        settle
        partition S4 | S1 S2 S3 C1 C2
        fire patience of S2
        fire patience of S3
        forge ViewChange 2 with (Prepare X=2 at 1 in view 1 from S1 S3) by S1 to S2 S3
        settle
        fire patience of S2
        settle
        forge Prepare X=2 at 1 in view 2 by S1 to S2 S3
        forge Commit X=2 at 1 in view 2 by S1 to S2 S3
        settle
      `,
    },
  },
  {
    id: 'pbft-late-checkpoint-overwrites-state',
    protocol: 'pbft',
    kind: 'stale message',
    says: 'A replica installs the state of a checkpoint that becomes stable, even if it has executed later requests.',
    replacements: [
      {
        file: 'shared-steps.ts',
        from: '...(isBehind && {\n      ...there,',
        to: '...there,\n    ...(isBehind && {',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { checkpoint: 2 },
      violates: 'RESULT',
      script: `
        submit X=1 to C1
        settle
        submit X=2 to C1
        deliver ClientRequest C1->S1
        S2 S3 S4 receive PrePrepare from S1
        S1 S2 S3 S4 receive Prepare from S2 S3 S4
        S1 S2 S3 S4 receive Commit from S1 S2 S3 S4
        C1 receives ClientReply from S1 S2 S3 S4
        S1 S2 S3 receive Checkpoint from S1 S2 S3 S4
        submit X=3 to C1
        deliver ClientRequest C1->S1
        S2 S3 S4 receive PrePrepare from S1
        S1 S2 S3 S4 receive Prepare from S2 S3 S4
        S1 S2 S3 S4 receive Commit from S1 S2 S3 S4
        settle
        submit Y=4 to C1
        settle
      `,
    },
  },
  {
    id: 'pbft-commit-resent-before-prepared',
    protocol: 'pbft',
    kind: 'missing check',
    says: 'A replica answers a STATUS with a COMMIT for every request that it has accepted, whether or not it is prepared.',
    replacements: [
      {
        file: 'catch-up.ts',
        from: '...prepared\n      .filter(',
        to: '...orders.map((says) => ({ says }))\n      .filter(',
      },
    ],
    witness: {
      nodes: { server: 4, client: 2 },
      violates: 'AGREE',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S3 S4 receive PrePrepare from S1
        S1 receives Prepare from S3 S4
        drop all
        ask C2 to write Y=2 at S1
        deliver ClientRequest C2->S1
        settle
        fire status of S1
        S3 S4 receive Status from S1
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
    id: 'pbft-retry-restarts-timer',
    protocol: 'pbft',
    kind: 'missing timer',
    says: 'A replica restarts its view-change timer whenever a client retransmits, so a timeout that has doubled never expires.',
    replacements: [
      {
        file: 'requests.ts',
        from: 'isKnown(c, request) ? retransmit(c) :',
        to: 'isKnown(c, request) ? [...retransmit(c), ...(c.self.active ? [startViewTimer(c)] : [])] :',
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
        fire patience of S1
        fire patience of S4
        S2 S3 receive ViewChange from S1 S4
        drop all PrePrepare
        settle
      `,
    },
  },
  {
    id: 'pbft-checkpoint-not-resent',
    protocol: 'pbft',
    kind: 'missing retransmission',
    says: 'A replica does not resend its CHECKPOINT while requests wait, so lost ones keep the water marks from advancing.',
    replacements: [
      {
        file: 'requests.ts',
        from: '...(c.self.lastCheckpoint && c.self.lastCheckpoint.n > c.self.stable ? [sendSigned(all(c), c.self.lastCheckpoint)] : []),',
        to: '',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      options: { checkpoint: 1 },
      completesWithin: 1000,
      script: `
        submit X=1 to C1
        deliver ClientRequest C1->S1
        S2 S3 S4 receive PrePrepare from S1
        S1 S2 S3 S4 receive Prepare from S2 S3 S4
        S1 S2 S3 S4 receive Commit from S1 S2 S3 S4
        drop all Checkpoint
        settle
        submit X=2 to C1
        deliver ClientRequest C1->S1
        S2 S3 S4 receive PrePrepare from S1
        S1 S2 S3 S4 receive Prepare from S2 S3 S4
        S1 S2 S3 S4 receive Commit from S1 S2 S3 S4
        drop all Checkpoint
        settle
        submit X=3 to C1
      `,
    },
  },
];
