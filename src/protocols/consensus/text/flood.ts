/** The text of the rules in `../flood.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { floodRules } from '../flood.ts';
import { decisionOf, type ProcessState } from '../state.ts';
import { valuesInWords, without } from '../values.ts';

/** Describes the values learned in a round. */
const describeLearned = (before: ProcessState, after: ProcessState): string => {
  const values = without(after.known, before.known);
  return values.length === 0 ? 'it learned nothing new' : `it learned ${valuesInWords(values)}`;
};

export const floodText: RuleText<typeof floodRules> = {
  'FL.0': {
    says: 'A process starts its round timer once. After a crash it takes no further part.',
    narrate: ({ id, after }) =>
      after.hasMissedRounds
        ? `${id} restarts and stays inactive, because it may have missed a round.`
        : `${id} starts its round timer.`,
  },
  'FL.3': {
    says: 'At the end of a round, add the received values to W.',
    narrate: ({ id, before, after, fired }) => {
      if (fired.notes.some(({ what }) => what === 'waits'))
        return `${id} keeps waiting for the remaining processes.`;
      const early = after.round > before.round && after.decisions.length > before.decisions.length;
      const decides = early ? ` and decides ${decisionOf(after)} early` : '';
      const learned = describeLearned(before, after);
      return `Round ${before.round} is over for ${id}: ${learned}. It knows ${valuesInWords(after.known)}${decides}.`;
    },
  },
  'FL.4': {
    says: 'After f+1 rounds decide the highest value known.',
    narrate: ({ id, after }) =>
      after.hasHalted ? `${id} decides ${decisionOf(after)}.` : `${id} knows no value and cannot decide.`,
  },
  'FL.1': {
    says: 'In round 1, broadcast the input.',
    narrate: ({ id, after }) => `Round 1: ${id} broadcasts its input, ${after.input}.`,
  },
  'FL.2': {
    says: 'In each later round, relay the values learned in the previous one.',
    narrate: ({ id, before, after }) =>
      `Round ${after.round}: ${id} relays ${valuesInWords(without(after.known, before.known))}.`,
  },
  'FL.2q': {
    says: 'A process that has learned nothing new sends nothing in this round.',
    narrate: ({ id, after, world }) =>
      world.off.includes('CSW-RELAY')
        ? `Round ${after.round}: ${id} relays nothing.`
        : `Round ${after.round}: ${id} has nothing new to relay.`,
  },
  'FL.5': {
    says: 'Buffer received values until the round ends.',
    narrate: ({ id, before, message: { body, from } }) => {
      if (before.hasHalted)
        return `${id} has already decided and ignores the round ${body.round} message from ${from}.`;
      if (before.hasMissedRounds) return `${id} is inactive and ignores ${from}.`;
      const late = body.round < before.round ? `, too late for round ${body.round}` : '';
      return `${id} receives ${valuesInWords(body.values)} from ${from}${late}.`;
    },
  },
};
