/** The text of the rules in `../combined-roles.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { impliedVoteRules, ownRules } from '../combined-roles.ts';
import { atBallot } from '../words.ts';

export const ownText: RuleText<typeof ownRules> = {
  'AC.1o': {
    says: 'A server handles its own Prepare locally.',
    narrate: ({ id, fired }) => `${id} promises ${fired.notes[0]?.at} to itself.`,
  },
  'AC.2o': {
    says: 'A server accepts its own proposals, unless it has promised a higher number meanwhile.',
    narrate: ({ id, fired }) =>
      `${id} accepts ${atBallot(fired.notes[0]?.because ?? '', fired.notes[0]?.at ?? 0)} itself.`,
  },
  'FX.2o': {
    says: 'The coordinator of a fast ballot opens it for itself, too.',
  },
  'FX.3o': {
    says: 'A server receives its own value immediately.',
  },
  'LR.0o': {
    says: 'A server counts its own acceptance.',
  },
  'PR.5k': {
    says: 'A server stops proposing once it learns the chosen value.',
  },
};

export const impliedVoteText: RuleText<typeof impliedVoteRules> = {
  'LR.0a': {
    says: 'If all servers count acceptances, an Accept also carries its sender’s own acceptance.',
  },
};
