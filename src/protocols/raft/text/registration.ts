/** The text of the rules in `../registration.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { registrationRules } from '../registration.ts';

export const registrationText: RuleText<typeof registrationRules> = {
  'CL.5n': {
    says: 'Ignore a late reply to the registration of a session that has expired.',
    narrate: ({ id, message }) => `${id} ignores a late reply: session ${message.body.session} has expired.`,
  },
  'CL.5': {
    says: 'A registered client may send requests, each with the id of its session.',
    narrate: ({ id }) => `${id} has a session now.`,
  },
  'CL.6': {
    says: 'If its session has expired, a client abandons the request and registers again.',
    narrate: ({ id, before }) =>
      `The session of ${id} has expired. It cannot tell whether ${before.pending?.command} was applied.`,
  },
  'CL.5w': {
    says: 'A client first registers a session, through the log.',
    narrate: ({ id, after }) => `${id} requests a session from ${after.pending?.to}.`,
  },
};
