/** Normal operation: the primary orders requests, and the backups acknowledge them. */
import { note, send, start } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import { execution, type Machine } from '../kit/machine.ts';
import { leaseGrant, withSendTime } from './lease.ts';
import {
  answersAtPrepare,
  prepareRecipients,
  broadcast,
  executeTo,
  isAnswering,
  leads,
  onMessage,
  onTimer,
  type Plan,
  reachedByQuorum,
  reply,
  type Self,
  update,
  VR,
  startViewTimer,
} from './shared-steps.ts';
import type { Entry, ReplicaState } from './state.ts';

/** The speculative result of the last log entry, for replies at prepare. */
function speculativeResult({ machine, sessions, log, executed }: ReplicaState): string {
  let now: Machine = { machine, sessions };
  let response = '';
  for (let n = executed + 1; n <= log.length; n++) {
    const done = execution(log.at(n)!, now, true);
    now = { ...now, ...done.patch };
    response = done.response;
  }
  return response;
}

/** Appends an entry, and replies at once with `answers: prepare`. */
const append = (c: Self, entry: Entry, before = c.self.log): Plan => {
  const log = before.append(entry);
  return [
    update({ log }),
    ...(answersAtPrepare(c)
      ? [...reply(c, entry, speculativeResult({ ...c.self, log }), log.length), note('replied')]
      : []),
  ];
};

/** The number of the last request of a client that is in the log. */
export function lastRequestOf({ log, executed, sessions }: ReplicaState, client: NodeId): number {
  for (let n = log.length; n > executed; n--) {
    const entry = log.at(n)!;
    if (entry.client === client) return entry.seq!;
  }
  return sessions[client]?.seq ?? 0;
}

/** The client-table, which is consulted before a request is logged. */
export const duplicateRules = {
  // At most once: a retried request must not get a second op-number. The table is derived from the log, so it
  // stays correct when a view change removes entries.
  'N.2': onMessage('ClientRequest', {
    cite: `${VR} §4.1`,
    when: (c) => isAnswering(c) && c.isEnabled('VSW-TABLE') && lastRequestOf(c.self, c.from) >= c.message.seq,
    then: (c) => {
      const { log, executed, sessions } = c.self;
      const { seq } = c.message;
      for (let n = log.length; n > 0 && lastRequestOf(c.self, c.from) === seq; n--) {
        const entry = log.at(n)!;
        if (entry.client !== c.from || entry.seq !== seq) continue;
        const response =
          n > executed ? speculativeResult({ ...c.self, log: log.cut(n) }) : sessions[c.from]!.response;
        return n > executed && !answersAtPrepare(c) ? [] : [...reply(c, entry, response, n), note('replied')];
      }
      return [];
    },
  }),
};

export const normalRules = {
  // A view has one primary, which uses each op-number once. Within a view, all logs are prefixes of its log.
  'N.3': onMessage('ClientRequest', {
    cite: `${VR} §4.1`,
    when: leads,
    then: (c) => {
      const { view, log, executed } = c.self;
      const entry: Entry = { command: c.message.command, client: c.from, seq: c.message.seq, view };
      const n = log.length + 1;
      return [
        ...append(c, entry),
        ...prepareRecipients(c).map((to) =>
          send(to, { type: 'Prepare', view, n, entry, commit: executed, ...withSendTime(c) } as const),
        ),
        // Backups that get no Prepare still need heartbeats, so the timer is reset only if all got one.
        ...(c.options.prepare === 'all' ? [start('idle')] : []),
        ...(c.isEnabled('VSW-WAIT') ? [] : executeTo(c, { ...c.self, log: log.append(entry) }, n)),
      ];
    },
  }),

  'N.3b': onMessage('ClientRequest', {
    cite: `${VR} §4.1`,
    then: () => [note('ignored')],
  }),

  // A backup accepts only in its current view and without gaps, so PrepareOK for n vouches for everything up
  // to n. It accepts nothing once it has left the view, or the old primary could commit an operation that the
  // DoViewChange of this backup does not contain.
  'N.4': onMessage('Prepare', {
    cite: `${VR} §4.1`,
    when: (c) => {
      const { view, status, log } = c.self;
      const isOpen = status === 'normal' || (status === 'view-change' && !c.isEnabled('VSW-CLOSE'));
      const isThis =
        c.message.view === view || (!c.isEnabled('VSW-CLOSE') && c.message.view === c.self.lastNormal);
      return (
        isOpen &&
        isThis &&
        (c.message.n === log.length + 1 || (!c.isEnabled('VSW-ORDER') && c.message.n > log.length))
      );
    },
    then: (c) => {
      const { view, entry, commit, n } = c.message;
      let { log } = c.self;
      while (log.length + 1 < n) log = log.append({ command: '–', noop: true, view });
      return [
        ...append(c, entry, log),
        ...executeTo(c, { ...c.self, log: log.append(entry) }, commit),
        send(c.from, { type: 'PrepareOK', view, n, ...leaseGrant(c.message) }),
        ...(c.self.status === 'normal' ? [startViewTimer({ failed: 0 })] : []),
      ];
    },
  }),

  // A duplicate: the first PrepareOK may have been lost.
  'N.4d': onMessage('Prepare', {
    cite: `${VR} §4.1`,
    when: ({ self, message }) =>
      self.status === 'normal' && message.view === self.view && message.n <= self.log.length,
    then: ({ self, message, from }) => [
      send(from, { type: 'PrepareOK', view: message.view, n: self.log.length }),
    ],
  }),

  // With the primary, f + 1 replicas have the operation in this view. Any f + 1 DoViewChange messages include
  // one of them, so the operation keeps its op-number in all later views (V.3). An acknowledgment from
  // another view may refer to a different operation, and does not count.
  'N.5': onMessage('PrepareOK', {
    cite: `${VR} §4.1`,
    when: (c) => leads(c) && c.message.view === c.self.view,
    then: (c) => {
      const acknowledgedOps = {
        ...c.self.acknowledgedOps,
        [c.from]: Math.max(c.self.acknowledgedOps[c.from] ?? 0, c.message.n),
      };
      return [update({ acknowledgedOps }), ...executeTo(c, c.self, reachedByQuorum(c, acknowledgedOps))];
    },
  }),

  // The backup is normal in this view, so its log is a prefix of the primary's and the commit-number applies
  // to it.
  'N.6': onMessage('Commit', {
    cite: `${VR} §4.1`,
    when: ({ self, message }) => self.status === 'normal' && message.view === self.view,
    then: (c) => {
      const { view, n, commit } = c.message;
      const { log } = c.self;
      return [
        ...executeTo(c, c.self, commit),
        startViewTimer({ failed: 0 }),
        ...(log.length < n
          ? [send(c.from, { type: 'GetState', view, n: log.length } as const)]
          : n > commit
            ? [send(c.from, { type: 'PrepareOK', view, n } as const)]
            : []),
      ];
    },
  }),

  'N.7': onTimer('idle', {
    cite: `${VR} §4.1`,
    when: leads,
    then: (c) => {
      const { view, log, executed } = c.self;
      return [
        ...broadcast(c, { type: 'Commit', view, n: log.length, commit: executed, ...withSendTime(c) }),
        start('idle'),
      ];
    },
  }),
};
