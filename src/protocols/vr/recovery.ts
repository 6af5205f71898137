/** Recovery: a replica that has lost its log in a crash learns it from the others. */
import { note, sendSigned, start } from '../../engine/effect.ts';
import type { Signed } from '../../engine/world.ts';
import {
  broadcast,
  becomeNormal,
  leads,
  onBoot,
  onMessage,
  onTimer,
  others,
  primary,
  quorum,
  roleTimers,
  type Self,
  update,
  VR,
  whenEnough,
} from './shared-steps.ts';
import type { VrBody } from './state.ts';

type Response = Extract<VrBody, { type: 'RecoveryResponse' }>;
const latestView = (replies: readonly Signed<Response>[]): number =>
  Math.max(...replies.map(({ body }) => body.view));

/** The RecoveryResponse from the primary of the latest view, if present. */
const latestPrimary = (c: Self, replies: readonly Signed<Response>[]): Response | undefined =>
  replies.find(
    ({ by, body: { view, standing } }) =>
      standing !== null &&
      (!c.isEnabled('VSW-NEWEST') || (view === latestView(replies) && by === primary(c, view))),
  )?.body;

export const recoveryRules = {
  // The log was in memory, so the replica has forgotten what it acknowledged. If it joined a quorum now, that
  // quorum could miss a committed operation. It counts as failed until R.3.
  'R.1': onBoot({
    cite: `${VR} §4.3`,
    then: (c) => {
      const nonce = c.self.nonce + 1;
      const isFirst = c.self.nonce === 0 || !c.isEnabled('VSW-SILENT');
      return isFirst
        ? [update({ nonce }), ...roleTimers(c, 0)]
        : [
            update({ nonce, status: 'recovering' }),
            ...broadcast(c, { type: 'Recovery', nonce }),
            start('patience'),
          ];
    },
  }),

  'R.2': onMessage('Recovery', {
    cite: `${VR} §4.3`,
    when: ({ self }) => self.status === 'normal',
    then: (c) => {
      const { view, log, executed } = c.self;
      const standing = leads(c) ? { log, commit: executed } : null;
      return [sendSigned([c.from], { type: 'RecoveryResponse', nonce: c.message.nonce, view, standing })];
    },
  }),

  // Any view that this replica helped to start is known to one of f + 1 others, and the primary of the latest
  // view has everything that the replica acknowledged there. The nonce excludes answers from before the
  // crash, and `promised` keeps it from returning to a view that it has already left.
  'R.3': whenEnough('RecoveryResponse', {
    cite: `${VR} §4.3`,
    needed: (c) => (c.isEnabled('VSW-ALONE') ? quorum(c) : 1),
    same: ({ nonce }) => nonce,
    when: (c) =>
      c.self.status === 'recovering' &&
      (c.message.nonce === c.self.nonce || !c.isEnabled('VSW-NONCE')) &&
      latestView(c.proof) >= c.self.promised &&
      latestPrimary(c, c.proof) !== undefined,
    then: (c) => {
      const { view, standing } = latestPrimary(c, c.proof)!;
      return [
        ...becomeNormal(c, view, standing!),
        note('recovered', { at: view, seq: standing!.log.length }),
      ];
    },
  }),

  // V.1 did not apply, so the replica is recovering. The view that R.3 waits for may need its
  // StartViewChange.
  'R.5': onTimer('patience', {
    cite: 'Vanlightly 2022',
    then: (c) => {
      // The nonce identifies the recovery, not the attempt: responses that are slower than the timeout still count.
      const { nonce } = c.self;
      return [
        ...broadcast(c, { type: 'Recovery', nonce }),
        ...(c.self.promised > 0
          ? [sendSigned(others(c), { type: 'StartViewChange', view: c.self.promised } as const)]
          : []),
        start('patience'),
      ];
    },
  }),
};
