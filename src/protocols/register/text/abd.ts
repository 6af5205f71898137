/** The text of the rules in `../abd.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { clientRules, replicaRules } from '../abd.ts';
import { endsOperation } from '../history.ts';

export const replicaText: RuleText<typeof replicaRules> = {
  'S.1': {
    says: 'On Query, a replica returns its value and timestamp.',
    narrate: ({ id, after, message }) => `${id} returns ${after.held.value} to ${message.from}.`,
  },
  'S.2': {
    says: 'On Update, a replica stores the value only if its timestamp is higher. It always acknowledges.',
    narrate: ({ id, before: { held }, after, world, message: { body } }) => {
      if (body.t === held.t && body.by === held.by)
        return `${id} already has this version and acknowledges it.`;
      const isOlder = body.t < held.t || (body.t === held.t && body.by < held.by);
      if (after.held !== held)
        return `${id} stores ${body.value}${isOlder ? `, overwriting the newer ${held.value}` : ''}.`;
      const keeps = `${id} acknowledges, but keeps ${held.value}`;
      if (body.t !== held.t) return `${keeps}, which has a higher timestamp.`;
      const tieBreak = world.off.includes('RSW-NAME') ? '' : ' and a higher writer id';
      return `${keeps}, which has the same timestamp${tieBreak}.`;
    },
  },
};

export const clientText: RuleText<typeof clientRules> = {
  'C.1': {
    says: 'Every read and write starts with a Query to all replicas.',
    narrate: ({ id, after: { now } }) => {
      if (now!.kind === 'read') return `${id} starts a read.`;
      const shortcut = now!.phase === 'store' ? ' without querying the servers for a timestamp' : '';
      return `${id} starts to write ${now!.value}${shortcut}.`;
    },
  },
  'C.2': {
    says: 'After a read quorum replies, take the highest timestamp. A writer sends Update with a higher one; a reader writes back the value it found.',
    narrate: ({ id, after: { now }, fired, message: { from, body } }) => {
      if (endsOperation(fired)) return `${id} returns ${fired.notes[0]!.because} without writing it back.`;
      if (now!.phase === 'ask') return `${id} receives ${body.value} from ${from}.`;
      return now!.kind === 'write'
        ? `${id} writes ${now!.value} with timestamp ${now!.best.t}.`
        : `${id} writes back ${now!.value}, the newest value it received.`;
    },
  },
  'C.3': {
    says: 'An operation completes when a write quorum has acknowledged its Update.',
    narrate: ({ id, before: { now }, fired, message }) =>
      endsOperation(fired)
        ? `${id} completes its ${now!.kind} of ${now!.value}.`
        : `${id} receives an acknowledgment from ${message.from}.`,
  },
  'C.4': {
    says: 'Ignore late and duplicate replies.',
    narrate: ({ id, message }) => `${id} ignores a late or duplicate reply from ${message.from}.`,
  },
  'C.5': {
    says: 'On a timeout, resend to the replicas that have not replied.',
    narrate: ({ id }) => `${id} times out and resends its request.`,
  },
};
