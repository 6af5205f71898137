/** The text of the rules in `../recovery.ts`. */
import { noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { recoveryRules } from '../recovery.ts';
import { primaryOf } from '../shared-steps.ts';
import { entriesInWords } from '../words.ts';

export const recoveryText: RuleText<typeof recoveryRules> = {
  'R.1': {
    says: 'After a crash, set the status to recovering and send Recovery with a fresh nonce.',
    narrate: ({ id, after }) =>
      after.status === 'recovering'
        ? `${id} has lost its log and starts recovery.`
        : `${id} takes part in view 0 with an empty log, without recovering.`,
  },
  'R.2': {
    says: 'A replica with status normal sends RecoveryResponse. Only the primary includes its log.',
    narrate: ({ id, after: { view, members }, message }) => {
      const log = primaryOf(view, members) === id ? ', and its log' : '';
      return `${id} sends ${message.from} its view-number, ${view}${log}.`;
    },
  },
  'R.3': {
    says: 'With f + 1 responses, including one from the primary of the latest view, adopt that primary’s log and become normal.',
    narrate: (t) => {
      const { at, seq } = noted(t, 'recovered')!;
      const stale =
        t.fired.proof[0]!.body.nonce === t.after.nonce ? '' : ', using responses to an earlier recovery';
      return `${t.id} recovers in view ${at} with ${entriesInWords(seq!)} in its log${stale}.`;
    },
  },
  'R.5': {
    says: 'On a timeout, resend Recovery, and StartViewChange for any view change recorded on disk.',
    narrate: ({ id, after: { promised } }) =>
      `${id} resends Recovery${promised > 0 ? ` and its StartViewChange for view ${promised}` : ''}.`,
  },
};
