/** The text of the rules in `../state-transfer.ts`. */
import { noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { stateTransferRules } from '../state-transfer.ts';
import { alsoExecutes, entriesInWords } from '../words.ts';

export const stateTransferText: RuleText<typeof stateTransferRules> = {
  'ST.1': {
    says: 'If a Prepare would leave a gap, send GetState for the missing entries.',
    narrate: ({ id, before, message }) =>
      `${id} asks ${message.from} for the entries after op-number ${before.log.length}.`,
  },
  'ST.2': {
    says: 'On a message from a later view, send GetState for everything after the commit-number. Keep the log until NewState arrives.',
    narrate: ({ id, before, after, message: { from, body } }) => {
      const dropped = before.log.length - after.log.length;
      const discards = dropped > 0 ? `, discards ${entriesInWords(dropped)}` : '';
      return `${id} learns that view ${body.view} has started${discards} and asks ${from} for its state.`;
    },
  },
  'ST.3': {
    says: 'Answer GetState with NewState, but only with status normal in that view.',
    narrate: ({ id, after, message: { from, body } }) => {
      const entries = entriesInWords(Math.max(0, after.log.length - body.n));
      return `${id} sends ${from} its log after op-number ${body.n}: ${entries}.`;
    },
  },
  'ST.4': {
    says: 'On NewState, replace the end of the log with the entries received.',
    narrate: (t) => {
      if (noted(t, 'ignored')) return `${t.id} already has these entries.`;
      const { from, body } = t.message;
      const entries = entriesInWords(t.after.log.length);
      return `${t.id} updates its log from ${from} and has ${entries} in view ${body.view}.${alsoExecutes(t.fired)}`;
    },
  },
};
