/** The mutations of Viewstamped Replication that the search may be tuned on. */
import type { Mutation } from '../mutation.ts';

export const mutations: readonly Mutation[] = [
  {
    id: 'vr-acknowledgments-kept',
    protocol: 'vr',
    kind: 'state not reset',
    says: 'A replica that becomes primary again keeps the acknowledgments of its earlier view.',
    replacements: [
      {
        file: 'shared-steps.ts',
        from: 'log, acknowledgedOps: {}, leaseStarts: {},',
        to: 'log, leaseStarts: {},',
      },
    ],
    witness: {
      nodes: { server: 5, client: 2 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver Prepare S1->S5
        drop all Prepare
        deliver PrepareOK S5->S1
        fire patience of S3
        S2 S3 S4 receive StartViewChange from S2 S3 S4
        S2 S3 S4 receive StartViewChange from S2 S3 S4
        drop all StartViewChange
        S2 receives DoViewChange from S2 S3 S4
        S2 S3 S4 receive StartView from S2
        drop all StartView
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        S1 S2 S3 receive StartViewChange from S1 S2 S3
        S1 S2 S3 receive StartViewChange from S1 S2 S3
        drop all StartViewChange
        S1 receives DoViewChange from S1 S2 S3
        S1 S2 S3 receive StartView from S1
        drop all StartView
        ask C2 to write Y=2 at S1
        deliver ClientRequest C2->S1
        deliver Prepare S1->S2
        drop all Prepare
        deliver PrepareOK S2->S1
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        S3 S4 S5 receive StartViewChange from S3 S4 S5
        S3 S4 S5 receive StartViewChange from S3 S4 S5
        drop all StartViewChange
        S3 receives DoViewChange from S3 S4 S5
        S3 S4 S5 receive StartView from S3
        drop all StartView
      `,
    },
  },
  {
    id: 'vr-last-normal-not-recovered',
    protocol: 'vr',
    kind: 'state not restored',
    says: 'Recovery restores the log and the view-number, but not the last normal view.',
    replacements: [
      {
        file: 'recovery.ts',
        from: '...becomeNormal(c, view, standing!),',
        to: '...becomeNormal(c, view, standing!), update({ lastNormal: c.self.lastNormal }),',
      },
    ],
    witness: {
      nodes: { server: 3, client: 3 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        ask C3 to write Z=3 at S1
        deliver ClientRequest C3->S1
        drop all
        partition S1 | S2 S3 C1 C2 C3
        fire patience of S2
        settle
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
        settle
        heal
        crash S3
        restart S3
        settle
        fire patience of S3
        deliver StartViewChange S3->S1
        deliver StartViewChange S1->S3
        drop all StartViewChange
        deliver DoViewChange S1->S3
      `,
    },
  },
  {
    id: 'vr-log-chosen-by-commit-number',
    protocol: 'vr',
    kind: 'wrong comparison',
    says: 'Among the logs of the latest view, a new primary takes the one with the highest commit-number, and not the longest.',
    replacements: [
      {
        file: 'view-change.ts',
        from: 'replies.filter((_, i) => views[i] === newest).map(({ body }) => body.log)',
        to: 'replies.filter((_, i) => views[i] === newest).toSorted((a, b) => b.body.commit - a.body.commit).slice(0, 1).map(({ body }) => body.log)',
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver Prepare S1->S3
        deliver PrepareOK S3->S1
        drop all
        crash S1
        fire patience of S2
        settle
      `,
    },
  },
  {
    id: 'vr-start-view-keeps-longer-log',
    protocol: 'vr',
    kind: 'state not reset',
    says: 'On StartView, a backup keeps the entries of its own log that lie beyond the new one.',
    replacements: [
      {
        file: 'view-change.ts',
        from: 'const { view, log, commit } = c.message;\n      return [\n        ...becomeNormal(c, view, { log, commit }),',
        to: 'const { view, log, commit } = c.message;\n      return [\n        ...becomeNormal(c, view, { log: log.append(...c.self.log.slice(log.length + 1)), commit }),',
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'AGREE',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        fire patience of S2
        deliver StartViewChange S2->S3
        deliver StartViewChange S3->S2
        drop all StartViewChange
        settle
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
        settle
        fire idle of S2
        settle
      `,
    },
  },
  {
    id: 'vr-stale-do-view-change',
    protocol: 'vr',
    kind: 'stale message',
    says: 'A new primary counts a DoViewChange for an earlier view.',
    replacements: [
      { file: 'view-change.ts', from: 'same: ({ view }) => view,', to: "same: () => 'any view'," },
      {
        file: 'view-change.ts',
        from: 'c.message.view === c.self.view &&\n      primary(c) === c.id &&\n      c.proof.some(({ by }) => by === c.id),',
        to: 'primary(c) === c.id &&\n      c.proof.some(({ by, body }) => by === c.id && body.view === c.self.view),',
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      violates: 'KEPT',
      script: `
        fire patience of S3
        deliver StartViewChange S3->S1
        deliver StartViewChange S1->S3
        drop all StartViewChange
        fire patience of S3
        deliver StartViewChange S3->S1
        deliver StartViewChange S1->S3
        drop all StartViewChange
        deliver DoViewChange S1->S3
        deliver StartView S3->S1
        drop all StartView
        drop DoViewChange S1->S2
        ask C1 to write X=1 at S3
        deliver ClientRequest C1->S3
        deliver Prepare S3->S1
        deliver PrepareOK S1->S3
        fire patience of S1
        drop all StartViewChange
        fire patience of S1
        deliver StartViewChange S1->S2
        deliver StartViewChange S2->S1
        drop all StartViewChange
        deliver DoViewChange S3->S2
      `,
    },
  },
  {
    id: 'vr-stale-prepare-acknowledged',
    protocol: 'vr',
    kind: 'stale message',
    says: 'A backup takes a Prepare from an earlier view for a duplicate, and acknowledges it.',
    replacements: [
      {
        file: 'normal-operation.ts',
        from: 'message.view === self.view && message.n <= self.log.length',
        to: 'message.view <= self.view && message.n <= self.log.length',
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'AGREE',
      script: `
        partition S1 | S2 S3 C1 C2
        fire patience of S2
        settle
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
        settle
        heal
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        settle
      `,
    },
  },
  {
    id: 'vr-commit-from-later-view',
    protocol: 'vr',
    kind: 'wrong comparison',
    says: 'A backup applies the commit-number of a later view to its own log, without a state transfer.',
    replacements: [
      {
        file: 'normal-operation.ts',
        from: "'N.6': onMessage('Commit', {\n    cite: `${VR} §4.1`,\n    when: ({ self, message }) => self.status === 'normal' && message.view === self.view,",
        to: "'N.6': onMessage('Commit', {\n    cite: `${VR} §4.1`,\n    when: ({ self, message }) => self.status === 'normal' && message.view >= self.view,",
      },
      {
        file: 'normal-operation.ts',
        from: '...executeTo(c, c.self, commit),\n        startViewTimer({ failed: 0 }),',
        to: 'update({ view, lastNormal: view }), ...executeTo(c, { ...c.self, view }, commit),\n        startViewTimer({ failed: 0 }),',
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'AGREE',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        partition S1 | S2 S3 C1 C2
        fire patience of S2
        settle
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
        settle
        heal
        fire idle of S2
        settle
      `,
    },
  },
  {
    id: 'vr-recovering-joins-view-change',
    protocol: 'vr',
    kind: 'missing check',
    says: 'A recovering replica joins a view change with its empty log.',
    replacements: [
      {
        file: 'view-change.ts',
        from: "c.self.status !== 'recovering' && c.message.view > c.self.view",
        to: 'c.message.view > c.self.view',
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver Prepare S1->S3
        deliver PrepareOK S3->S1
        crash S3
        restart S3
        drop all
        fire patience of S2
        deliver StartViewChange S2->S3
        deliver StartViewChange S3->S2
        drop all StartViewChange
        deliver DoViewChange S3->S2
      `,
    },
  },
  {
    id: 'vr-recovering-accepts-prepare',
    protocol: 'vr',
    kind: 'missing check',
    says: 'A recovering replica accepts and acknowledges a Prepare.',
    replacements: [
      {
        file: 'normal-operation.ts',
        from: "const isOpen = status === 'normal' ||",
        to: "const isOpen = status === 'normal' || status === 'recovering' ||",
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'AGREE',
      script: `
        partition S1 | S2 S3 C1 C2
        fire patience of S2
        settle
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
        settle
        heal
        crash S3
        restart S3
        drop all
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        settle
      `,
    },
  },
  {
    id: 'vr-no-timer-in-view-change',
    protocol: 'vr',
    kind: 'missing timer',
    says: 'A replica runs no timer during a view change.',
    replacements: [
      {
        file: 'view-change.ts',
        from: 'startViewTimer({ failed: c.self.failed + 1 }),',
        to: "stop('patience'),",
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      completesWithin: 1000,
      script: `
        fire patience of S2
        S1 S3 receive StartViewChange from S2
        drop all
        submit X=1 to C1
      `,
    },
  },
  {
    id: 'vr-prepare-ok-not-resent',
    protocol: 'vr',
    kind: 'missing retransmission',
    says: 'A backup does not acknowledge its uncommitted entries again when a heartbeat shows that they are still open.',
    replacements: [
      {
        file: 'normal-operation.ts',
        from: "? [send(c.from, { type: 'PrepareOK', view, n } as const)]",
        to: '? []',
      },
    ],
    witness: {
      nodes: { server: 3, client: 1 },
      completesWithin: 1000,
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        S2 S3 receive Prepare from S1
        drop all
      `,
    },
  },
  {
    id: 'vr-do-view-change-sent-once',
    protocol: 'vr',
    kind: 'missing retransmission',
    says: 'A replica that has sent DoViewChange sends none for the next view if the view change fails.',
    replacements: [{ file: 'view-change.ts', from: '    hasSent: false,\n    failed:', to: '    failed:' }],
    witness: {
      nodes: { server: 3, client: 1 },
      completesWithin: 1000,
      script: `
        fire patience of S2
        S1 S3 receive StartViewChange from S2
        deliver StartViewChange S3->S2
        drop all
        submit X=1 to C1
      `,
    },
  },
  {
    id: 'vr-stale-prepare-ok',
    protocol: 'vr',
    kind: 'stale message',
    says: 'A primary counts a PrepareOK from an earlier view.',
    replacements: [
      {
        file: 'normal-operation.ts',
        from: 'when: (c) => leads(c) && c.message.view === c.self.view,',
        to: 'when: (c) => leads(c),',
      },
    ],
    witness: {
      nodes: { server: 5, client: 2 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver Prepare S1->S5
        drop all Prepare
        fire patience of S3
        S2 S3 S4 receive StartViewChange from S2 S3 S4
        S2 S3 S4 receive StartViewChange from S2 S3 S4
        drop all StartViewChange
        S2 receives DoViewChange from S2 S3 S4
        S2 S3 S4 receive StartView from S2
        drop all StartView
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        S1 S2 S3 receive StartViewChange from S1 S2 S3
        S1 S2 S3 receive StartViewChange from S1 S2 S3
        drop all StartViewChange
        S1 receives DoViewChange from S1 S2 S3
        S1 S2 S3 receive StartView from S1
        drop all StartView
        ask C2 to write Y=2 at S1
        deliver ClientRequest C2->S1
        deliver Prepare S1->S2
        drop all Prepare
        deliver PrepareOK S2->S1
        deliver PrepareOK S5->S1
        fire patience of S3
        drop all StartViewChange
        fire patience of S3
        S3 S4 S5 receive StartViewChange from S3 S4 S5
        S3 S4 S5 receive StartViewChange from S3 S4 S5
        drop all StartViewChange
        S3 receives DoViewChange from S3 S4 S5
        S3 S4 S5 receive StartView from S3
        drop all StartView
      `,
    },
  },
  {
    id: 'vr-late-new-state-truncates',
    protocol: 'vr',
    kind: 'stale message',
    says: 'A late NewState replaces a longer log of the same view.',
    replacements: [
      {
        file: 'state-transfer.ts',
        from: 'log.length <= c.self.log.length)',
        to: 'log.length === c.self.log.length)',
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'KEPT',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        fire idle of S1
        deliver Commit S1->S2
        deliver GetState S2->S1
        duplicate NewState S1->S2
        deliver NewState S1->S2
        ask C2 to write Y=2 at S1
        deliver ClientRequest C2->S1
        deliver Prepare S1->S2
        S1 receives PrepareOK from S2
        deliver NewState S1->S2
        drop all
        fire patience of S2
        deliver StartViewChange S2->S3
        deliver StartViewChange S3->S2
        drop all StartViewChange
        deliver DoViewChange S3->S2
      `,
    },
  },
  {
    id: 'vr-quorum-of-even-group',
    protocol: 'vr',
    kind: 'wrong comparison',
    says: 'A quorum is f + 1 even in a group of 2f + 2 replicas.',
    replacements: [
      {
        file: 'shared-steps.ts',
        from: 'number => quorumOf(self.members.length);',
        to: 'number => Math.floor((self.members.length - 1) / 2) + 1;',
      },
      {
        file: 'view-change.ts',
        from: 'inForce(c, quorumOf, LOG_COUNTS)(c.self.members.length)',
        to: 'inForce(c, quorumOf, LOG_COUNTS)(c.self.members.length - 1)',
      },
    ],
    witness: {
      nodes: { server: 4, client: 1 },
      violates: 'KEPT',
      script: `
        partition S1 S4 C1 | S2 S3
        submit X=1 to C1
        settle
        fire patience of S2
        settle
      `,
    },
  },
  {
    id: 'vr-new-primary-commits-its-log',
    protocol: 'vr',
    kind: 'missing check',
    says: 'A new primary executes the whole log that it has selected, before any backup has acknowledged it.',
    replacements: [
      {
        file: 'view-change.ts',
        from: 'commit: Math.max(...replies.map(({ body }) => body.commit))',
        to: 'commit: log.length',
      },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      violates: 'AGREE',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        drop all
        fire patience of S2
        deliver StartViewChange S2->S3
        deliver StartViewChange S3->S2
        drop all StartViewChange
        deliver DoViewChange S3->S2
        ask C2 to write Y=2 at S2
        deliver ClientRequest C2->S2
        drop all
        fire patience of S3
        deliver StartViewChange S3->S1
        deliver StartViewChange S1->S3
        drop all StartViewChange
        deliver DoViewChange S1->S3
        drop all
        fire patience of S1
        deliver StartViewChange S1->S2
        deliver StartViewChange S2->S1
        drop all StartViewChange
        deliver DoViewChange S2->S1
        deliver StartView S1->S2
      `,
    },
  },
  {
    id: 'vr-early-replies-from-two-views',
    protocol: 'vr',
    kind: 'stale message',
    says: 'A client combines early replies from different views into a quorum.',
    replacements: [
      { file: 'shared-steps.ts', from: '`${c.self.epoch}.${view}.${n}`', to: '`${c.self.epoch}.${n}`' },
    ],
    witness: {
      nodes: { server: 3, client: 2 },
      options: { answers: 'prepare' },
      violates: 'TOLD',
      script: `
        ask C1 to write X=1 at S1
        deliver ClientRequest C1->S1
        deliver ClientReply S1->C1
        drop all
        fire patience of S2
        deliver StartViewChange S2->S3
        deliver StartViewChange S3->S2
        drop all StartViewChange
        deliver DoViewChange S3->S2
        drop all
        fire patience of S3
        deliver StartViewChange S3->S1
        deliver StartViewChange S1->S3
        drop all StartViewChange
        deliver DoViewChange S1->S3
        drop all
        fire retry of C1
        deliver ClientRequest C1->S3
        deliver ClientReply S3->C1
        drop all
        fire patience of S1
        deliver StartViewChange S1->S2
        deliver StartViewChange S2->S1
        drop all StartViewChange
        settle
        ask C2 to write X? at S1
        deliver ClientRequest C2->S1
        settle
      `,
    },
  },
];
