/** The text of the rules in `../requests.ts`. */
import { andSends, noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { requestRules } from '../requests.ts';

export const requestText: RuleText<typeof requestRules> = {
  'RQ.1': {
    says: 'A replica never executes a request twice. It resends its last reply to the client and discards older requests.',
    narrate: (t) => {
      const { from, body } = t.message;
      if (noted(t, 'ignored'))
        return `${t.id} discards ${body.command}: it has executed a later request from ${from}.`;
      const also = noted(t, 'reminded')
        ? ', along with a VIEW-CHANGE for replicas that may have missed it'
        : '';
      const resends = andSends(t, `resends its reply to ${from}${also}`);
      return `${t.id} has already executed the request with timestamp ${body.seq}${resends}.`;
    },
  },
  'RQ.2': {
    says: 'A replica stores a request until it is executed, and starts its timer unless it is running. A backup relays the request to the primary.',
    narrate: ({ id, before, message: { from, body } }) => {
      const isRepeated = before.waiting.some(
        ({ client, seq, command }) => client === from && seq === body.seq && command === body.command,
      );
      return `${id} receives ${body.command} from ${from}${isRepeated ? ' again' : ''}.`;
    },
  },
  'RQ.3': {
    says: 'A relayed request carries the client’s signature, so it counts as if the client had sent it.',
    narrate: ({ id, message: { from, body } }) =>
      `${id} receives ${body.request.command}, relayed by ${from}.`,
  },
  'RQ.4': {
    says: 'After a restart, a replica resends any pending VIEW-CHANGE or CHECKPOINT and resumes waiting.',
    narrate: (t) => {
      const { at: view } = noted(t, 'resumed')!;
      return `${t.id} resumes waiting for ${view === undefined ? 'its pending requests' : `view ${view}`}.`;
    },
  },
};
