/** Batching: requests that arrive while a batch is in progress are sent together. */
import { send } from '../../engine/effect.ts';
import {
  answersAtPrepare,
  prepareRecipients,
  leads,
  onMessage,
  type Self,
  update,
  VR,
  whenever,
} from './shared-steps.ts';

// Batching is disabled when replicas reply at prepare.
const isBatching = (c: Self): boolean => c.options.batches === true && !answersAtPrepare(c) && leads(c);

/** The last op-number sent, stored in the primary's own entry of `acknowledgedOps`. */
const sent = ({ self, id }: Self): number => self.acknowledgedOps[id] ?? 0;

export const batchRules = {
  'B.1': onMessage('ClientRequest', {
    cite: `${VR} §6`,
    when: isBatching,
    then: ({ self: { log, view }, message: { command, seq }, from }) => [
      update({ log: log.append({ command, client: from, seq, view }) }),
    ],
  }),

  'B.2': whenever({
    cite: `${VR} §6`,
    when: (c) => isBatching(c) && c.self.executed >= sent(c) && c.self.log.length > c.self.executed,
    then: (c) => {
      const { view, log, executed, acknowledgedOps } = c.self;
      const entries = log.slice(executed + 1);
      return [
        update({ acknowledgedOps: { ...acknowledgedOps, [c.id]: log.length } }),
        ...prepareRecipients(c).map((to) =>
          send(to, { type: 'NewState', view, after: executed, entries, commit: executed } as const),
        ),
      ];
    },
  }),
};
