/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';
import type { Signed } from './signed-state.ts';
import type { Order } from './state.ts';

export const generals: Teaching = {
  failureTimer: 'round',
  assumes: 'The algorithm assumes that every message is delivered, and counts a missing one as RETREAT.',
  hasTraitors: true,
  tolerance: 'A missing message counts as RETREAT, so nobody has to wait for a general that cannot be heard.',
  proposalsIn(body) {
    const { path, value } = body as Order;
    return path.length === 1 ? [{ value }] : [];
  },
  whyLiesFail:
    'The loyal lieutenants tell each other what they heard, so in the end they all count the same orders.',
  rules: {
    'OM.3': [
      'generals-seven/silence',
      'A traitor could stay silent forever, so every lieutenant uses the same default for a missing order.',
    ],
    'OM.6 OM.8': [
      'generals-camp/why',
      'A lieutenant need not know who lies: with more than 3m generals and at most m traitors, taking majorities gives all loyal lieutenants the same order.',
    ],
    'OM.7': [
      'generals-camp/why',
      'Lieutenants with the same votes must reach the same decision, so all of them break a tie with the same default.',
    ],
    'OM.0b': [
      'generals-seven/fault',
      'A general that has missed a round already counts as one of the traitors, and silence is one thing that a traitor may do.',
    ],
    'OM.0n': [
      'generals-camp/messengers',
      'A loyal commander gives every lieutenant the same single order, and never changes one that it has sent.',
    ],
    'OM.1': [
      'generals-camp/messengers',
      'A loyal commander sends everyone the same order, so all loyal lieutenants start from the same value.',
    ],
    'OM.2': [
      'generals-camp/traitor',
      'Any sender may be lying, so a lieutenant only records each report, and decides after the last round.',
    ],
    'OM.2s': [
      'generals-seven/silence',
      'A receiver knows who sent each message, so a traitor cannot speak in another general’s name.',
    ],
    'OM.2l': [
      'generals-seven/silence',
      'Values are relayed and counted on a fixed schedule, so a message outside its round cannot be used.',
    ],
    'OM.2d': [
      'generals-seven/silence',
      'Each report counts once, so a traitor gains no vote by repeating or changing one.',
    ],
    'OM.4': [
      'generals-camp/traitor',
      'A traitor may tell each lieutenant something different, so the lieutenants compare what they were told.',
    ],
    'OM.5': [
      'generals-seven/lists',
      'No round is left in which to compare the last reports, so a lieutenant takes them as they came.',
    ],
  },
  lab: {
    scenarios: ['four', 'lieutenant', 'loyal'],
    prompts: [
      {
        text: 'Let a traitorous commander send different orders. How do the lieutenants still agree?',
        steps: ['turn commander'],
      },
      {
        text: 'Choose the lies of one traitor. Can you make two loyal lieutenants disagree?',
        steps: ['turn', 'decided'],
      },
      { text: 'Try again with two traitors.', steps: ['turn', 'turn', 'decided'] },
    ],
  },
};

export const signed: Teaching = {
  failureTimer: 'round',
  assumes:
    'The algorithm assumes that every message is delivered, so that all loyal lieutenants see the same orders.',
  hasTraitors: true,
  tolerance:
    'Loyal lieutenants relay each new order, so with at most m traitors they all end up with the same orders.',
  proposalsIn(body) {
    const { chain, value } = body as Signed;
    return chain.length === 1 ? [{ value }] : [];
  },
  whyLiesFail:
    'The loyal lieutenants pass on each signed order, so they all hold the same orders and apply the same rule to them.',
  rules: {
    'SM.8': [
      'generals-signed/algorithm',
      'A lieutenant that has exactly one signed order obeys it. With none, or with several from a traitorous commander, it uses the common default, RETREAT.',
    ],
    'SM.0b': [
      'generals-seven/fault',
      'A general that has missed a round already counts as one of the traitors, and silence is one thing that a traitor may do.',
    ],
    'SM.0n': [
      'generals-signed/seal',
      'A loyal commander signs a single order, and never changes one that it has sent.',
    ],
    'SM.1': [
      'generals-signed/seal',
      'Nobody can forge a loyal commander’s signature, so a traitor can withhold the order but cannot alter it.',
    ],
    'SM.2': [
      'generals-signed/misquote',
      'A loyal general sends only orders with a valid chain of signatures that ends with its own, so any other message is a traitor’s work.',
    ],
    'SM.3': [
      'generals-signed/late',
      'If a late order counted, traitors could show it to one lieutenant when no round is left to tell the others.',
    ],
    'SM.4': [
      'generals-signed/algorithm',
      'The signature shows that the commander gave this order, but a traitorous commander may have signed another, so the lieutenant does not decide yet.',
    ],
    'SM.5': [
      'generals-signed/two',
      'A loyal commander signs only one order, so a second proves that the commander is a traitor.',
    ],
    'SM.6': [
      'generals-signed/round',
      'Lieutenants that end up with the same orders decide alike, so each passes on every new order while a round is left.',
    ],
    'SM.7': [
      'generals-signed/algorithm',
      'The decision depends only on which orders were signed, and not on how often each one arrives.',
    ],
  },
  lab: {
    scenarios: ['three', 'loyal'],
    prompts: [
      {
        text: 'Choose the lies of a traitorous commander. Can you make two loyal lieutenants disagree?',
        steps: ['turn commander'],
      },
      {
        text: 'Have a traitorous lieutenant change the order that it relays. Who believes it?',
        steps: ['turn lieutenant'],
      },
    ],
  },
};
