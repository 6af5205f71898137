/** The text of the rules in `../acceptor.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { acceptRules, promiseRules, voteRules } from '../acceptor.ts';
import { slotsInWords } from '../words.ts';

function promiseEffect(off: readonly string[]): string {
  if (off.includes('PSW-PROMISE')) return ' without recording it';
  return off.includes('PSW-CHECK') ? '' : ': it will accept no lower ballot in any slot';
}

export const promiseText: RuleText<typeof promiseRules> = {
  'AC.1n': {
    says: 'Reject a Prepare below np with a Nack that reports np.',
    narrate: ({ id, after, message }) =>
      `${id} rejects ballot ${message.body.ballot} from ${message.from}: it has promised ${after.np}.`,
  },
  'AC.1s': {
    says: 'A server that promises a higher ballot abandons its own.',
    narrate: ({ id, before, message: { from, body } }) => {
      const leaves = before.role === 'leader' ? 'stops leading' : 'abandons';
      return `${id} ${leaves} ballot ${before.ballot}: ${from} has started ballot ${body.ballot}.`;
    },
  },
  'AC.1': {
    says: 'Store the promise, which covers all slots. Then report the accepted proposals from the requested slot onward.',
    narrate: ({ id, before, message: { body }, world: { off } }) => {
      const promise = `${id} promises ballot ${body.ballot}${promiseEffect(off)}.`;
      const slots = [...before.log.entries(body.from)].map(([slot]) => slot);
      if (slots.length === 0) return `${promise} It has no accepted value to report.`;
      const reports = off.includes('PSW-REPORT') ? 'does not report' : 'reports';
      return `${promise} It ${reports} what it has in ${slotsInWords(slots)}.`;
    },
  },
};

export const acceptText: RuleText<typeof acceptRules> = {
  'AC.2n': {
    says: 'Reject an Accept below np with a Nack that reports np.',
    narrate: ({ id, after, message }) => {
      const { entry, slot, ballot } = message.body;
      return `${id} rejects ${entry.command} for slot ${slot}: ballot ${ballot} is below its promise, ${after.np}.`;
    },
  },
  'LE.5n': {
    says: 'Reject a heartbeat below np with a Nack.',
    narrate: ({ id, after, message: { from, body } }) =>
      `${id} rejects the heartbeat from ${from} for ballot ${body.ballot}: it has promised ${after.np}.`,
  },
  'LE.4': {
    says: 'Follow a leader whose ballot is at least np, and reset the election timer.',
    narrate: ({ id, before, after, message: { from, body } }) => {
      const news = `${from} leads ballot ${body.ballot}`;
      if (before.role !== 'follower' && after.role === 'follower')
        return `${id} ${before.role === 'leader' ? 'stops leading' : 'gives up'}: ${news}.`;
      return before.leader === after.leader ? '' : `${id} now knows that ${news}.`;
    },
  },
};

export const voteText: RuleText<typeof voteRules> = {
  'AC.2k': {
    says: 'Ignore a proposal that would overwrite a value known to be chosen.',
    narrate: ({ id, after, message }) => {
      const { entry, slot } = message.body;
      const chosen = after.log.at(slot)?.entry.command;
      return `${id} ignores ${entry.command} for slot ${slot}: it knows that ${chosen} is chosen there.`;
    },
  },
  'AC.2': {
    says: 'Accept a proposal unless a higher ballot was promised. Store it and raise np before replying.',
    narrate: ({ id, message }) => {
      const { entry, slot, ballot } = message.body;
      return `${id} accepts ${entry.command} for slot ${slot} in ballot ${ballot}.`;
    },
  },
};
