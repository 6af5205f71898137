/** The text of the rules in `../real-leader.ts`. */
import { noted, senders } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { realLeaderRules } from '../real-leader.ts';
import { describeAccepted } from '../words.ts';

export const realLeaderText: RuleText<typeof realLeaderRules> = {
  'LP.1': {
    says: 'Once n − f servers have reported for a ballot, its leader has one round to propose a value.',
    narrate: ({ id, fired: { proof } }) => `${id} waits for the leader of ballot ${proof[0]!.body.ballot}.`,
  },
  'BP.1': {
    says: 'Once the reports (1b) of n − f servers show a value to be safe, the leader proposes it (1c) and attaches the reports.',
    narrate: (t) => {
      const { ballot } = t.fired.proof[0]!.body;
      const value = noted(t, 'proposed')!.because;
      return `${t.id} leads ballot ${ballot} and proposes ${value}, with the reports of ${senders(t)}.`;
    },
  },
  'BP.2': {
    says: 'A server echoes (2av) the first proposal from the ballot’s leader whose reports show the value to be safe.',
    narrate: (t) => describeAccepted(t, senders(t)),
  },
};
