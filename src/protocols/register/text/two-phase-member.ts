/** The text of the rules in `../two-phase-member.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { memberRules } from '../two-phase-member.ts';
import type { TwoPhaseMember } from '../two-phase-state.ts';

const statusOf = (before: TwoPhaseMember, { held, pending }: TwoPhaseMember): string => {
  const lock = pending.length > 0 ? 'still locked for another write' : 'unlocked';
  return `${held === before.held ? 'keeps' : 'stores'} ${held.value} and is ${lock}`;
};

export const memberText: RuleText<typeof memberRules> = {
  'M.1': {
    says: 'A replica proposes the next time on its clock, and is locked: it answers no reader until the write is applied or aborted.',
    narrate: ({ id, after, message: { from, body } }) => {
      const { time } = after.pending.find(({ write }) => write === body.write)!;
      return `${id} is locked for ${from} and proposes time ${time.t}.`;
    },
  },
  'M.2': {
    says: 'A replica applies committed writes in time order, once no earlier write is undecided.',
    narrate: ({ id, before, after, message: { body } }) => {
      if (before.finishedWrites.includes(body.write)) return `${id} acknowledges the repeated Commit.`;
      return after.pending.some(({ write }) => write === body.write)
        ? `${id} cannot apply ${body.value} yet: a write with an earlier time is undecided.`
        : `${id} ${statusOf(before, after)}.`;
    },
  },
  'M.3': {
    says: 'A replica discards an aborted write and releases its lock.',
    narrate: ({ id, before, after }) => `${id} records the abort, ${statusOf(before, after)}.`,
  },
  'M.4i': {
    says: 'When a waiting reader retries, the replica asks the writers for their decisions, because a Commit or Abort may have been lost.',
    narrate: ({ id }) => `${id} asks for the outcome of each undecided write.`,
  },
  'M.4': {
    says: 'A locked replica makes readers wait.',
    narrate: ({ id, message }) => `${id} is locked: ${message.from} must wait.`,
  },
  'M.5': {
    says: 'An unlocked replica answers a read immediately.',
    narrate: ({ id, after, message }) => {
      const despite = after.pending.length > 0 ? ', although a write is pending' : '';
      return `${id} returns ${after.held.value} to ${message.from}${despite}.`;
    },
  },
  'M.6': {
    says: 'A replica ignores a late request for a write that has already ended.',
    narrate: ({ id }) => `${id} ignores the request: that write has already ended.`,
  },
  'M.7': {
    says: 'A replica advances its clock to the time of a value that a reader is about to return.',
    narrate: ({ id, message }) => `${id} confirms that its clock has reached ${message.body.t}.`,
  },
};
