/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';

const DELIVERY =
  'The algorithm assumes that every message is delivered, and a lieutenant that gets no order retreats.';

export const generals: Teaching = {
  assumes: DELIVERY,
  hasTraitors: true,
  tolerance:
    'A missing message counts as RETREAT, so a general that cannot be heard does no more harm than a traitor.',
  rules: {
    'OM.3': [
      'generals-om-zero/silence',
      'A traitor could stay silent forever, so everybody uses the same default for a missing order.',
    ],
    'OM.6 OM.7 OM.8': [
      'generals-camp/algorithm',
      'It cannot tell who is lying, so it follows the majority of what it was told, or retreats if there is none.',
    ],
  },
  lab: {
    scenarios: ['four', 'lieutenant', 'loyal'],
    prompts: [
      'Choose the lies of one traitor. Can you make two loyal lieutenants disagree?',
      'Try again with two traitors.',
    ],
  },
};

export const signed: Teaching = {
  assumes: DELIVERY,
  hasTraitors: true,
  tolerance:
    'Every loyal lieutenant relays each order that it sees, so they all end up with the same orders.',
  rules: {
    'SM.8': [
      'generals-signed/algorithm',
      'Signatures cannot be forged, so two different orders, or none, show that the commander is faulty, and then everybody retreats.',
    ],
  },
  lab: {
    scenarios: ['three', 'loyal'],
    prompts: [
      'Choose the lies of a traitorous commander. Can you make two loyal lieutenants disagree?',
      'Have a traitorous lieutenant change the order that it relays. Who believes it?',
    ],
  },
};
