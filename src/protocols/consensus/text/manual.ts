/** The text of the rules in `../manual.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { manualRules, Refusal } from '../manual.ts';
import { decisionOf, type ProcessState } from '../state.ts';
import { valuesInWords } from '../values.ts';

export const refusalInWords = (refusal: Refusal, { input }: ProcessState): string =>
  ({
    unknown: 'the commands are propose 7, send, decide 7, begin and halt',
    halted: 'it has halted',
    proposed: `it has already proposed ${input}`,
    late: 'the rounds have begun',
    automatic: 'it is running FloodSet',
    'no input': 'it has proposed nothing yet',
  })[refusal];

export const manualText: RuleText<typeof manualRules> = {
  'CP.1': {
    says: 'A process proposes a value, once.',
    narrate: ({ id, after }) => `${id} proposes ${after.input}.`,
  },
  'CP.2': {
    says: 'A process may send its proposal to the others.',
    narrate: ({ id, after }) => `${id} sends its proposal, ${after.input}.`,
  },
  'CP.3': {
    says: 'A process records the proposals that it receives.',
    narrate: ({ id, message: { body, from } }) => `${id} receives proposal ${body.value} from ${from}.`,
  },
  'CP.4': {
    says: 'A process decides a value. It should do so only once.',
    narrate: ({ id, before, after }) => {
      const [was, is] = [decisionOf(before), decisionOf(after)];
      if (was === is) return `${id} repeats its decision, ${is}.`;
      return was === undefined ? `${id} decides ${is}.` : `${id} had decided ${was}, and now decides ${is}.`;
    },
  },
  'CP.5': {
    says: 'A process may halt. If it is undecided, it will never decide.',
    narrate: ({ id, after }) =>
      after.decisions.length > 0
        ? `${id} halts after deciding ${valuesInWords(after.decisions)}.`
        : `${id} halts without deciding.`,
  },
  'CP.6': {
    says: 'On the command begin, a process starts to run FloodSet.',
    narrate: ({ id }) => `${id} starts FloodSet.`,
  },
  'CP.n': {
    says: 'A process rejects any other command.',
    narrate: ({ id, fired, before }) =>
      `${id} does nothing: ${refusalInWords(fired.notes[0]!.because as Refusal, before)}.`,
  },
};
