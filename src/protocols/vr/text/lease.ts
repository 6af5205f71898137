/** The text of the rules in `../lease.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { leaseRules } from '../lease.ts';

export const leaseText: RuleText<typeof leaseRules> = {
  'L.1': {
    says: 'On a message from the primary, a backup grants a lease: it joins no view change until its own timer expires.',
    narrate: ({ id, message }) => `${id} grants ${message.from} a lease.`,
  },
  'L.2': {
    says: 'With grants from f backups the primary holds a lease, measured from when it sent its message.',
    narrate: ({ id, message }) =>
      message.body.type === 'Lease' ? `${id} records the lease from ${message.from}.` : '',
  },
  'L.3': {
    says: 'While it holds a lease, the primary serves reads locally, because no later view can have started.',
    narrate: ({ id, message }) => `${id} holds a lease and answers the read from ${message.from} locally.`,
  },
  'L.4': {
    says: 'The primary ignores a read until it holds a lease and has executed the operations of earlier views. The client retries.',
    narrate: ({ id, message, fired }) => {
      const isBehind = fired.notes[0]!.because === 'behind';
      const why = isBehind ? 'it has not executed all operations of earlier views' : 'it holds no lease';
      return `${id} cannot answer the read from ${message.from}: ${why}.`;
    },
  },
};
