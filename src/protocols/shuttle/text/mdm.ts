/** The text of the rules in `../mdm.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { mdmRules } from '../mdm.ts';
import { levelInWords, samplesOf } from '../signal.ts';

export const mdmText: RuleText<typeof mdmRules> = {
  'BX.1': {
    says: 'The MDM takes a sample at regular intervals.',
    narrate: ({ id, before, world }) =>
      before.next < samplesOf(world.setup.options).length
        ? `${id} resumes sampling.`
        : `${id} has no samples left to send.`,
  },
  'BX.2': {
    says: 'Broadcast each sample on the bus.',
    narrate: ({ id, before, world }) => {
      const { level } = samplesOf(world.setup.options)[before.next]!;
      return level < 1
        ? `${id} sends a 1, but the signal level is only ${levelInWords(level)}.`
        : `${id} puts a clean 1 on the bus.`;
    },
  },
};
