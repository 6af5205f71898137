/** The text of the rules in `../epochs.ts`. */
import type { NarrationInput } from '../../../engine/rule.ts';
import { listInWords } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { epochRules } from '../epochs.ts';
import type { ReplicaState, VrBody } from '../state.ts';
import { entriesInWords } from '../words.ts';

const otherEpoch = {
  says: 'Discard a message from another epoch. Request the state if the sender is ahead; send StartEpoch if it is behind.',
  narrate: ({ id, before, fired }: NarrationInput<ReplicaState, VrBody>): string => {
    const { about, at } = fired.notes[0]!;
    if (at! > before.epoch) return `${id} learns of epoch ${at} and asks ${about} for its state.`;
    const informs = before.executed > 0 ? ` and informs ${about} of epoch ${before.epoch}` : '';
    return `${id} discards a message from epoch ${at}${informs}.`;
  },
};

export const epochText: RuleText<typeof epochRules> = {
  'E.0': {
    says: 'An invalid reconfiguration request is refused. In this model the new group must be as large as the old one.',
    narrate: ({ id, after: { members }, message: { body } }) =>
      `${id} refuses ${body.command}: the new group must consist of ${members.length} different, existing servers.`,
  },
  'E.1': {
    says: 'After a reconfiguration request, the primary accepts no more requests in this epoch.',
    narrate: ({ id, message }) =>
      `${id} ignores the request from ${message.from}: its log ends with a reconfiguration.`,
  },
  'E.2': {
    says: 'When the reconfiguration commits, the next epoch starts. A replaced replica sends StartEpoch to both groups.',
    narrate: ({ id, after }) =>
      after.status === 'leaving'
        ? `${id} is being replaced and sends StartEpoch to ${listInWords(after.members)}.`
        : `${id} moves to epoch ${after.epoch}.`,
  },
  'E.3': {
    says: 'On StartEpoch, adopt its log and epoch. A member of the new group replies with EpochStarted.',
    narrate: ({ id, after, message }) =>
      after.status === 'leaving'
        ? `${id} learns from ${message.from} that it is not a member in epoch ${after.epoch}.`
        : `${id} starts epoch ${after.epoch} with ${entriesInWords(after.log.length)} in its log.`,
  },
  'E.3d': {
    says: 'Acknowledge a duplicate StartEpoch.',
    narrate: ({ id }) => `${id} is already in this epoch and sends EpochStarted.`,
  },
  'E.3o': otherEpoch,
  'E.4': {
    says: 'A replaced replica resends StartEpoch until a quorum of the new group has replied.',
    narrate: ({ id, after }) => `${id} resends StartEpoch to ${listInWords(after.members)}.`,
  },
  'E.5': {
    says: 'After f + 1 EpochStarted messages, a replaced replica may shut down.',
    narrate: ({ id, fired: { proof } }) =>
      `${id} has EpochStarted from ${listInWords(proof.map(({ by }) => by))} and may shut down.`,
  },
  'E.6': otherEpoch,
  'E.6v': otherEpoch,
  'E.6d': otherEpoch,
  'E.7': {
    says: 'A replica outside the configuration waits for StartEpoch.',
    narrate: ({ id }) => `${id} is not a member and waits for StartEpoch.`,
  },
};
