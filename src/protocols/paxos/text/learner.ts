/** The text of the rules in `../learner.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { learnerRules } from '../learner.ts';
import { atBallot } from '../words.ts';

export const learnerText: RuleText<typeof learnerRules> = {
  'LR.0': {
    says: 'Record each acceptor’s latest accepted ballot and value.',
    narrate: ({ id, message: { body, from } }) =>
      `${id} records that ${from} accepted ${atBallot(body.v, body.n)}.`,
  },
  'LR.1': {
    says: 'A value is chosen when a quorum has accepted it in the same ballot.',
    narrate: ({ id, after, world }) =>
      world.off.includes('PSW-SAMEBALLOT')
        ? `${id} believes that ${after.chosen!.v} is chosen, counting acceptances from any ballot.`
        : `${id} learns that a quorum chose ${after.chosen!.v} in ballot ${after.chosen!.n}.`,
  },
  'LR.3': {
    says: 'On Decided, record the chosen value and acknowledge it.',
    narrate: ({ id, before, message: { body, from } }) =>
      before.chosen
        ? `${id} has already learned that ${before.chosen.v} is chosen.`
        : `${id} learns from ${from} that ${body.v} is chosen.`,
  },
};
