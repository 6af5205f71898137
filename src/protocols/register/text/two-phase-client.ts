/** The text of the rules in `../two-phase-client.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import { endsOperation } from '../history.ts';
import type { coordinatorRules } from '../two-phase-client.ts';

export const coordinatorText: RuleText<typeof coordinatorRules> = {
  'W.1': {
    says: 'A writer asks every replica to propose a time. A reader asks every replica for its value.',
    narrate: ({ id, after }) =>
      after.now?.kind === 'read' ? `${id} starts a read.` : `${id} starts to write ${after.now?.value}.`,
  },
  'W.2': {
    says: 'When a write quorum has proposed times, commit at the highest one.',
    narrate: ({ id, after, fired, message: { from, body } }) => {
      const version = after.committed[body.write];
      if (!version) return `${id} receives the proposed time ${body.t} from ${from}.`;
      const early = endsOperation(fired) ? ', and returns without waiting for acknowledgments' : '';
      return `${id} commits ${version.value} at time ${version.t}, proposed by ${version.by}${early}.`;
    },
  },
  'W.3': {
    says: 'A write completes when a write quorum has acknowledged its Commit.',
    narrate: ({ id, before, fired, message }) =>
      endsOperation(fired)
        ? `${id} completes its write of ${before.now!.value}.`
        : `${id} receives an acknowledgment from ${message.from}.`,
  },
  'W.4': {
    says: 'A reader takes the newest value in a read quorum. If the times differ, it first asks the replicas to advance their clocks.',
    narrate: ({ id, after: { now }, fired, message }) => {
      if (endsOperation(fired)) return `${id} completes its read of ${fired.notes[0]!.because}.`;
      return now!.phase === 'advance'
        ? `${id} has received different times and asks the replicas to advance their clocks to ${now!.best.t}.`
        : `${id} receives ${message.body.value} from ${message.from}.`;
    },
  },
  'W.4a': {
    says: 'A read returns once the clocks of a read quorum have reached the time of its value, so that every later write gets a higher time.',
    narrate: ({ id, before, fired, message }) =>
      endsOperation(fired)
        ? `${id} completes its read of ${before.now!.best.value}.`
        : `${id} receives an acknowledgment from ${message.from}.`,
  },
  'W.4i': {
    says: 'A writer that has decided answers an inquiry by resending its Commit or Abort.',
    narrate: ({ id, after, message: { from, body } }) =>
      `${id} resends ${body.write in after.committed ? 'Commit' : 'Abort'} to ${from}.`,
  },
  'W.5': {
    says: 'A client ignores a reply that it no longer needs.',
    narrate: ({ id, message }) => `${id} ignores a late or duplicate reply from ${message.from}.`,
  },
  'W.6': {
    says: 'A writer that times out without a quorum of proposals aborts, which releases its locks.',
    narrate: ({ id, before }) =>
      `${id} times out without a quorum and aborts its write of ${before.now!.value}.`,
  },
  'W.7': {
    says: 'A client resends its request until a quorum has replied.',
    narrate: ({ id }) => `${id} times out and resends its request.`,
  },
};
