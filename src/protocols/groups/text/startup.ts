/** The text of the rules in `../startup.ts`. */
import { listInWords } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { startupRules } from '../startup.ts';

export const startupText: RuleText<typeof startupRules> = {
  'G.0': {
    says: 'The first view contains every process. A process that restarts has lost its messages and asks to join.',
    narrate: ({ id }) => `${id} is outside the group and asks to join.`,
  },
  'G.1': {
    says: 'A member suspects the processes that its failure detector reports.',
    narrate: ({ id, fired: { notes } }) =>
      notes.length > 0
        ? `${id} suspects ${listInWords(notes.map(({ about }) => about!))}.`
        : `${id} can only suspect another process of the group.`,
  },
};
