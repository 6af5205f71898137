/** The text of the rules in `../requests.ts`. */
import { andSends, noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { requestRules } from '../requests.ts';

export const requestText: RuleText<typeof requestRules> = {
  'SRV.B': {
    says: 'A server starts as a follower and starts its election timer.',
    narrate: ({ id }) => `${id} starts as a follower.`,
  },
  'CR.1': {
    says: 'A server never executes a request twice. It resends its last reply to the client and discards older requests.',
    narrate: (t) => {
      const { from, body } = t.message;
      if (noted(t, 'ignored'))
        return `${t.id} discards ${body.command}: it has executed a later request from ${from}.`;
      return `${t.id} has already executed ${body.command}${andSends(t, `resends its reply to ${from}`)}.`;
    },
  },
  'CR.2': {
    says: 'The leader appends a new request to its log and sends AppendEntries to every follower.',
    narrate: (t) =>
      noted(t, 'appended')
        ? `${t.id} appends ${t.message.body.command} at index ${noted(t, 'appended')!.at}.`
        : `${t.id} already has ${t.message.body.command} in its log.`,
  },
  'CR.3': {
    says: 'A client that sends the same request three times is complaining about the leader. The follower ignores that leader for the rest of the term.',
    narrate: ({ id, after, message }) =>
      `${id} treats the repeated request from ${message.from} as a complaint and now ignores ${after.ignored}.`,
  },
  'CR.4': {
    says: 'A follower relays a request to the leader and counts how often the client has sent it.',
    narrate: (t) => {
      const { leader } = t.after;
      const relays = leader === null ? ' but knows of no leader' : andSends(t, `relays it to ${leader}`);
      return `${t.id} receives ${t.message.body.command}${relays}.`;
    },
  },
  'CR.5s': {
    says: 'A server rejects a relayed request that the client has not signed.',
    narrate: ({ id, message: { from, body } }) =>
      `${id} rejects ${body.request.command} from ${from}: ${body.request.client} has not signed it.`,
  },
  'CR.5': {
    says: 'A relayed request carries the client’s signature, so it counts as if the client had sent it.',
    narrate: ({ id, message: { from, body } }) =>
      `${id} appends ${body.request.command}, relayed by ${from}.`,
  },
  'CR.6': {
    says: 'The leader appends a command submitted directly to it, and sends no reply.',
    narrate: (t) => `${t.id} appends the command at index ${noted(t, 'appended')!.at}.`,
  },
};
