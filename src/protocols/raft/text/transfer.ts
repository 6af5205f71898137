/** The text of the rules in `../transfer.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { timeoutNowRules, transferCommandRules, transferRules } from '../transfer.ts';

export const transferCommandText: RuleText<typeof transferCommandRules> = {
  'LT.1': {
    says: 'To transfer leadership, stop accepting requests and bring the target up to date.',
    narrate: ({ id, after, before }) => {
      const target = after.whileLeader.transfer?.to ?? before.whileLeader.transfer?.to ?? 'another server';
      return `${id} starts transferring leadership to ${target} and stops accepting requests.`;
    },
  },
  'LT.1n': {
    says: 'Only the leader can transfer leadership, and only to another member.',
    narrate: ({ id, after }) =>
      after.role === 'leader'
        ? `${id} can transfer leadership only to another member.`
        : `${id} is not the leader.`,
  },
};

export const transferText: RuleText<typeof transferRules> = {
  'LT.3': {
    says: 'On TimeoutNow, start an election immediately.',
    narrate: ({ id, after, message }) =>
      `${id} receives TimeoutNow from ${message.from} and starts an election for term ${after.currentTerm}.`,
  },
  'LT.3n': {
    says: 'Ignore a stale TimeoutNow.',
    narrate: ({ id, after, message: { from, body } }) => {
      const why =
        body.term < after.currentTerm ? 'its term is out of date' : `${id} is not a voting follower`;
      return `${id} ignores the TimeoutNow from ${from}: ${why}.`;
    },
  },
  'LT.4': {
    says: 'Abort the transfer after an election timeout.',
    narrate: ({ id, after }) => {
      const lease = after.whileLeader.forfeitsLease
        ? ' Its TimeoutNow may still arrive, so it takes no more leases in this term.'
        : '';
      return `${id} aborts the transfer and accepts requests again.${lease}`;
    },
  },
};

export const timeoutNowText: RuleText<typeof timeoutNowRules> = {
  'LT.2': {
    says: 'Once the target is up to date, send it TimeoutNow, and take no more leases in this term.',
    narrate: ({ id, after }) =>
      `${after.whileLeader.transfer?.to} is up to date, so ${id} sends it TimeoutNow.`,
  },
};
