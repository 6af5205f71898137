/** The text of the rules in `../learner.ts`. */
import { plural } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { learnRules } from '../learner.ts';
import { firstUnchosen } from '../shared-steps.ts';
import { knows } from '../state.ts';
import { tallyOf } from '../tallies.ts';
import { slotRangeInWords } from '../words.ts';

const areChosen = (count: number): string => (count === 1 ? 'is chosen' : 'are chosen');

export const learnText: RuleText<typeof learnRules> = {
  'LR.3': {
    says: 'Below the leader’s first unchosen slot, a value accepted in the leader’s ballot is chosen. A value from an older ballot may not be.',
    narrate: ({ id, before, after, fired }) => {
      const [learned, inOrder] = [fired.notes[0]!.at!, after.chosen - before.chosen];
      if (inOrder === 0)
        return `${id} learns that ${plural(learned, 'slot')} beyond a gap ${areChosen(learned)}.`;
      const more = learned > inOrder ? ', and some beyond a gap' : '';
      return `${id} learns that ${slotRangeInWords(before.chosen + 1, after.chosen)} ${areChosen(inOrder)}${more}.`;
    },
  },
  'LR.4': {
    says: 'Request any chosen values that are missing from the leader.',
    narrate: ({ id, after, message, fired }) => {
      const slots = slotRangeInWords(firstUnchosen(after), fired.notes[0]!.at!);
      return `${id} cannot tell what was chosen in ${slots} and asks ${message.from}.`;
    },
  },
  'LR.4h': {
    says: 'A heartbeat needs no reply.',
    narrate: ({ id, message }) => `${id} receives a heartbeat from ${message.from}.`,
  },
  'LR.5': {
    says: 'Answer Learn with the values known to be chosen, if any.',
    narrate: ({ id, message }) =>
      `${id} sends ${message.from} the chosen values for ${slotRangeInWords(message.body.from, message.body.to)}.`,
  },
  'LR.6': {
    says: 'On Decided, record the chosen values, whatever the sender’s ballot.',
    narrate: ({ id, before, message, fired }) => {
      if (fired.notes[0]!.what === 'ignored') return `${id} has already learned these values.`;
      const { values } = message.body;
      const fresh = values.filter(({ slot }) => !knows(before, slot));
      const [first, last] = [fresh[0]!.slot, fresh.at(-1)!.slot];
      return `${id} learns from ${message.from} what was chosen in ${slotRangeInWords(first, last)}.`;
    },
  },
  'LR.1s': {
    says: 'Ignore Accepted for a slot known to be chosen, or for a superseded ballot.',
    narrate: ({ id, message: { from, body }, after }) =>
      knows(after, body.slot)
        ? `${id} ignores Accepted from ${from}: slot ${body.slot} is already chosen.`
        : `${id} ignores Accepted from ${from} for slot ${body.slot}: ballot ${body.ballot} is superseded.`,
  },
  'LR.1': {
    says: 'Count acceptances separately for each slot and ballot.',
    narrate: ({ id, message: { from, body }, after }) => {
      const tally = tallyOf(after.tallies, body.slot);
      const count = tally ? `: ${tally.by.length} so far` : '';
      return `${id} counts ${from} for ${body.entry.command} in slot ${body.slot}${count}.`;
    },
  },
  'LR.2': {
    says: 'A value is chosen when a quorum has accepted it in the same ballot.',
    narrate: ({ after, fired }) => {
      const slot = fired.notes[0]!.at!;
      return `A quorum has accepted slot ${slot}: ${after.log.at(slot)?.entry.command} is chosen.`;
    },
  },
};
