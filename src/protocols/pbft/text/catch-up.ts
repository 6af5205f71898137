/** The text of the rules in `../catch-up.ts`. */
import { andSends, noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { type catchUpRules, hasEntered } from '../catch-up.ts';

export const catchUpText: RuleText<typeof catchUpRules> = {
  'CU.1': {
    says: 'A replica is behind if it holds a quorum of COMMITs from a view that it has not entered, or beyond a gap. It waits briefly for messages that are merely late.',
    narrate: ({ id, after, fired: { proof } }) =>
      hasEntered(after, proof[0]!.body.view)
        ? ''
        : `${id} sees that view ${proof[0]!.body.view} has started without it.`,
  },
  'CU.2': {
    says: 'A replica that has caught up stops waiting.',
    narrate: () => '',
  },
  'CU.3': {
    says: 'A replica that is still behind multicasts a STATUS with its view and sequence numbers.',
    narrate: (t) => `${t.id} is still behind${andSends(t, 'multicasts a STATUS')}.`,
  },
  'CU.4': {
    says: 'A replica answers a STATUS by resending its later checkpoints and votes. The primary also resends its NEW-VIEW and PRE-PREPAREs.',
    narrate: (t) => {
      const resends = noted(t, 'resent') ? andSends(t, 'resends the messages that it may have missed') : '';
      return `${t.id} receives a STATUS from ${t.message.from}${resends}.`;
    },
  },
};
