/** State transfer: a replica that has fallen behind fetches the entries that it lacks. */
import { note, send } from '../../engine/effect.ts';
import {
  becomeNormal,
  isAhead,
  onMessage,
  type Plan,
  primary,
  type Self,
  update,
  VR,
} from './shared-steps.ts';

/**
 * Requests a state transfer. The log is kept until the reply arrives, because truncating it could lose a
 * committed operation.
 */
const catchUp = (c: Self, view: number): Plan => {
  const { log, executed } = c.self;
  if (c.isEnabled('VSW-KEEP'))
    return [send(c.from, { type: 'GetState', view, n: c.isEnabled('VSW-STAMP') ? executed : log.length })];
  return [
    update({ log: log.cut(executed), view, lastNormal: view, status: 'normal' }),
    send(c.from, { type: 'GetState', view, n: executed }),
  ];
};

export const stateTransferRules = {
  // N.4 and N.4d did not apply, so this Prepare would leave a gap.
  'ST.1': onMessage('Prepare', {
    cite: `${VR} §5.2`,
    when: (c) => c.self.status === 'normal' && c.message.view === c.self.view,
    then: (c) => [send(c.from, { type: 'GetState', view: c.message.view, n: c.self.log.length })],
  }),

  // A view change may have replaced everything after the commit-number, so the replica asks from there.
  // Unlike the paper, it keeps its log and view until the answer arrives: it may be the only replica in the
  // next view change that holds a committed operation.
  'ST.2': onMessage(['Prepare', 'Commit'], {
    cite: `${VR} §5.2`,
    when: (c) => isAhead(c, c.message.view),
    then: (c) => catchUp(c, c.message.view),
  }),

  'ST.3': onMessage('GetState', {
    cite: `${VR} §5.2`,
    when: ({ self, message }) => self.status === 'normal' && message.view === self.view,
    then: ({ self, message: { n }, from }) => [
      send(from, {
        type: 'NewState',
        view: self.view,
        after: n,
        entries: self.log.slice(n + 1),
        commit: self.executed,
      }),
    ],
  }),

  // The entries are joined only to a prefix that is known to match the sender's. A late answer within the
  // same view must not shorten the log, because the primary may have counted those entries.
  'ST.4': onMessage('NewState', {
    cite: `${VR} §5.2`,
    when: (c) => {
      const { view, after } = c.message;
      const { status, log, executed } = c.self;
      // Only committed entries of an earlier view are certain to be in the new one.
      return isAhead(c, view)
        ? after <= (c.isEnabled('VSW-STAMP') ? executed : log.length)
        : status === 'normal' && view === c.self.view && after <= log.length;
    },
    then: (c) => {
      const { view, after, entries, commit } = c.message;
      const log = c.self.log.cut(after).append(...entries);
      if (view === c.self.view && c.self.status === 'normal' && log.length <= c.self.log.length)
        return [note('ignored')];
      return [
        ...becomeNormal(c, view, { log, commit }),
        send(primary(c, view), { type: 'PrepareOK', view, n: log.length }),
      ];
    },
  }),
};
