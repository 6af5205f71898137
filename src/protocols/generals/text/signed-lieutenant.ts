/** The text of the rules in `../signed-lieutenant.ts`. */
import { listInWords, plural } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { signedLieutenantRules } from '../signed-lieutenant.ts';
import { isValidSignature, type SignedOrder } from '../signed-state.ts';

/** Explains a rejection: an invalid signature, or a sender that did not sign last. */
function flawOf(order: SignedOrder, from: NodeId): string {
  const bad = order.chain.find((_, place) => !isValidSignature(order, place));
  return bad ? `the signature of ${bad.by} on ${order.value} is invalid` : `${from} is not the last signer`;
}

const signersOf = ({ chain }: SignedOrder): string => listInWords(chain.map(({ by }) => by));

export const signedLieutenantText: RuleText<typeof signedLieutenantRules> = {
  'SM.4': {
    says: 'Add the first validly signed order to V, then sign and relay it.',
    narrate: ({ id, message: { body }, world }) =>
      world.off.includes('SSW-SEALS')
        ? `${id} accepts ${body.value} as its first order, without verifying the signatures.`
        : `${id} receives its first order: ${body.value}, signed by ${signersOf(body)}.`,
  },
  'SM.5': {
    says: 'Add any further validly signed order to V.',
    narrate: ({ id, before, message: { body }, world }) =>
      world.off.includes('SSW-SEALS')
        ? `${id} accepts ${body.value} as well as ${before.orders[0]}, without verifying the signatures.`
        : `${id} receives ${body.value}, signed by ${signersOf(body)}. The commander has also signed ${before.orders[0]}.`,
  },
  'SM.7': {
    says: 'Ignore an order that is already in V.',
    narrate: ({ id, message: { body } }) => `${id} already has ${body.value}.`,
  },
  'SM.2': {
    says: 'Discard a message with an invalid or missing signature.',
    narrate: ({ id, message: { body, from } }) => `${id} discards the message: ${flawOf(body, from)}.`,
  },
  'SM.3': {
    says: 'An order with k signatures must arrive by round k, so that there is time to relay it.',
    narrate: ({ id, before, message: { body } }) => {
      const { length } = body.chain;
      const belongs = `with ${plural(length, 'signature')} it belongs to round ${length}`;
      return `${id} discards the message: ${belongs}, but this is round ${before.round}.`;
    },
  },
  'SM.6a': {
    says: 'In round 1, lieutenants only receive.',
  },
  'SM.6': {
    says: 'Sign each new order and relay it to every lieutenant that has not signed it.',
    narrate: ({ id, fired, world, before }) => {
      const words = before.toRelay.map(({ value }) => value);
      if (!fired.notes.some(({ what }) => what === 'signed')) return '';
      return world.byzantine[id] === undefined
        ? `${id} signs and relays ${listInWords(words)}.`
        : `${id} is a traitor, and chooses what to relay.`;
    },
  },
  'SM.8': {
    says: 'After the last round, obey choice(V): the only order in V, or RETREAT if it has none or several.',
    narrate: ({ id, after: { orders, decision } }) =>
      `${id} holds ${orders.length === 0 ? 'no order' : listInWords(orders)} and decides ${decision}.`,
  },
};
