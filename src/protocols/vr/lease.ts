/** Leases: backups delay view changes for a period, during which the primary can serve reads locally. */
import { note, send, start } from '../../engine/effect.ts';
import type { Options } from '../../engine/world.ts';
import { answerTo, isQuery } from '../kit/machine.ts';
import { leaseLeft, readNote } from '../kit/reads.ts';
import {
  answersAtPrepare,
  leads,
  onMessage,
  reachedByQuorum,
  reply,
  type Self,
  update,
  VR,
} from './shared-steps.ts';

/** The lease length in virtual ms, at most the view-change timeout; 0 if leases are off. */
export const leaseLength = ({ patience, lease }: Options): number => (Number(patience) * Number(lease)) / 100;

// Leases are useless if clients wait for several matching replies.
const givesLeases = (c: Self): boolean => leaseLength(c.options) > 0 && !answersAtPrepare(c);

/** Adds the primary's send time. A lease counted from then expires before the backup's timer does. */
export const withSendTime = (c: Self): { readonly saidAt?: number } =>
  givesLeases(c) ? { saidAt: c.now } : {};

/** A backup grants a lease by echoing the send time. */
export const leaseGrant = ({ saidAt }: { readonly saidAt?: number }): { readonly since?: number } =>
  saidAt === undefined ? {} : { since: saidAt };

/** Whether a lease that this backup granted may still be valid. */
export const hasGrantedLease = (c: Self): boolean =>
  givesLeases(c) && c.self.status === 'normal' && c.isRunning('patience') && c.isEnabled('VSW-LEASE');

/**
 * A new primary must execute all entries from earlier views before serving reads, because any of them may
 * have been acknowledged.
 */
const hasExecutedEarlierViews = ({ self: { log, executed, view } }: Self): boolean =>
  (log.at(executed + 1)?.view ?? view) === view;

export const leaseRules = {
  'L.1': onMessage('Commit', {
    cite: `${VR} §6.3.1`,
    continues: true,
    when: ({ self, message }) =>
      message.saidAt !== undefined && self.status === 'normal' && message.view === self.view,
    then: ({ from, message }) => [send(from, { type: 'Lease', view: message.view, since: message.saidAt! })],
  }),

  // Each of these f backups stays out of view changes until its timer expires, which is after the lease does,
  // provided that clocks run at similar rates. The other f are too few to start a view.
  'L.2': onMessage(['Lease', 'PrepareOK'], {
    cite: `${VR} §6.3.1`,
    continues: true,
    when: (c) => c.message.since !== undefined && leads(c) && c.message.view === c.self.view,
    then: (c) => {
      const leaseStarts = {
        ...c.self.leaseStarts,
        [c.from]: Math.max(c.self.leaseStarts[c.from] ?? 0, c.message.since!),
      };
      const left = leaseLeft(c.now, reachedByQuorum(c, leaseStarts), leaseLength(c.options));
      return [update({ leaseStarts }), ...(left > 0 ? [start('lease', left)] : [])];
    },
  }),

  // Linearizability: no later view has started (L.2), so no other primary has completed a write.
  'L.3': onMessage('ClientRequest', {
    cite: `${VR} §6.3.1`,
    when: (c) =>
      givesLeases(c) &&
      leads(c) &&
      isQuery(c.message.command) &&
      c.isRunning('lease') &&
      hasExecutedEarlierViews(c),
    then: (c) => {
      const { executed, machine } = c.self;
      const { seq, command } = c.message;
      const response = answerTo(command, machine);
      return [
        ...reply(c, { client: c.from, seq }, response, executed),
        readNote(c.from, seq, executed, response),
      ];
    },
  }),

  'L.4': onMessage('ClientRequest', {
    cite: `${VR} §6.3.1`,
    when: (c) => givesLeases(c) && leads(c) && isQuery(c.message.command),
    then: (c) => [note('ignored', { because: c.isRunning('lease') ? 'behind' : 'no lease' })],
  }),
};
