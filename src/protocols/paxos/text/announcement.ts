/** The text of the rules in `../announcement.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { announcementRules } from '../announcement.ts';

export const announcementText: RuleText<typeof announcementRules> = {
  'LR.2': {
    says: 'The distinguished learner sends Decided to the other learners.',
    narrate: ({ id, after }) => `${id} sends Decided(${after.chosen?.v ?? after.value}) to the learners.`,
  },
  'LR.4': {
    says: 'A proposer makes sure that every learner learns the chosen value.',
  },
  'LR.4t': {
    says: 'Resend Decided, at growing intervals, to learners that have not acknowledged it.',
    narrate: ({ id, before, after }) =>
      `${id} notifies the remaining learners that ${after.chosen?.v ?? before.value} is chosen.`,
  },
  'LR.4k': {
    says: 'Stop sending Decided to a learner that has acknowledged it.',
    narrate: ({ id, message: { from } }) => `${id} receives an acknowledgment from ${from}.`,
  },
};
