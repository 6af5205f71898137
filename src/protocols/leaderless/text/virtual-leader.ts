/** The text of the rules in `../virtual-leader.ts`. */
import { andSends, noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { unwrapRelay } from '../state.ts';
import type { virtualLeaderRules } from '../virtual-leader.ts';
import { describeAccepted } from '../words.ts';

export const virtualLeaderText: RuleText<typeof virtualLeaderRules> = {
  'LP.3': {
    says: 'After the round for reports, each server signs a proposal for the virtual leader’s message: a value that its reports show to be safe.',
    narrate: (t) =>
      noted(t, 'proposed')
        ? `${t.id} proposes ${noted(t, 'proposed')!.because} for the virtual leader.`
        : `${t.id} proposes nothing: it finds no safe value in its reports.`,
  },
  'LP.4': {
    says: 'A server records a signed proposal that arrives by the end of the first round.',
    narrate: ({ id, fired: { proof } }) =>
      `${id} records the proposal ${proof[0]!.body.value} from ${proof[0]!.by}.`,
  },
  'LP.4p': {
    says: 'In round k, a server records a relayed proposal that k different servers have signed.',
    narrate: ({ id, fired: { proof } }) =>
      `${id} records a proposal of ${unwrapRelay(proof[0]!.body.what).chain[0]}, relayed by ${proof[0]!.by}.`,
  },
  'LP.5': {
    says: 'In each further round, a server signs and relays the proposals it has just received. This exposes a server that has signed two different proposals.',
    narrate: (t) =>
      noted(t, 'relayed')
        ? `${t.id} starts the next round${andSends(t, 'relays the proposals it received')}.`
        : `${t.id} starts the next round with nothing to relay.`,
  },
  'LP.6': {
    says: 'The virtual leader’s message (1c) is the first safe proposal, in an order that rotates with the ballot. Each server echoes it (2av).',
    narrate: (t) => describeAccepted(t, 'the virtual leader'),
  },
};
