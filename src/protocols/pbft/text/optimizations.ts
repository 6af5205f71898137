/** The text of the rules in `../optimizations.ts`. */
import type { Note } from '../../../engine/effect.ts';
import { noted, senders } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { outcomeOf } from '../../kit/text/client.ts';
import type { earlyClientRules, earlyReplyRules } from '../optimizations.ts';

const notedOrder = ({ at, because = 'the null request' }: Note): string =>
  `${because} at sequence number ${at}`;

export const earlyReplyText: RuleText<typeof earlyReplyRules> = {
  'EA.1': {
    says: 'A replica executes a prepared request tentatively once all earlier requests have committed locally, and sends a tentative reply.',
    narrate: (t) =>
      noted(t, 'tentative') ? `${t.id} tentatively executes ${notedOrder(noted(t, 'tentative')!)}.` : '',
  },
  'EA.2': {
    says: 'A replica rolls back a tentative execution that has not committed locally when the view ends.',
    narrate: (t) => `${t.id} rolls back ${notedOrder(noted(t, 'undone')!)}.`,
  },
  'EA.3': {
    says: 'A replica answers a read-only request from its own state, once it has executed everything it has prepared.',
    narrate: ({ id, fired: { proof } }) =>
      `${id} evaluates ${proof[0]!.body.command} for ${proof[0]!.by} without ordering it.`,
  },
};

export const earlyClientText: RuleText<typeof earlyClientRules> = {
  'CL.2e': {
    says: 'A client accepts a tentative or read-only result once a quorum has sent it in the same view.',
    narrate: (t) => {
      const outcome = outcomeOf(t.before.pending?.command, t.fired.proof[0]!.body.response);
      return `${t.id} accepts the matching replies of ${senders(t)}: ${outcome}.`;
    },
  },
  'CL.0r': {
    says: 'A client multicasts a read-only request to all replicas.',
    narrate: ({ id, after }) =>
      `${id} multicasts the read-only request ${after.pending?.command} to all replicas.`,
  },
  'CL.3r': {
    says: 'Without enough matching replies in time, the client resends a read as an ordinary request with a new timestamp.',
    narrate: ({ id, after: { pending } }) =>
      `${id} times out and resends ${pending?.command} to ${pending?.to} as an ordinary request.`,
  },
};
