/** The properties of SM(m), including unforgeability. */
import type { Property } from '../../engine/property.ts';
import { listInWords } from '../../engine/words.ts';
import type { GeneralsHistory } from './history.ts';
import {
  loyalIn,
  loyalOrder,
  onDecision,
  onLieutenant,
  interactiveConsistency,
  violation,
} from './interactive-consistency.ts';
import { type SignedState, statement } from './signed-state.ts';

const inWords = (orders: readonly string[]): string => listInWords(orders) || 'no order';

const areSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((order) => b.includes(order));

export const signedProperties: Readonly<Record<string, Property<GeneralsHistory>>> = {
  ...interactiveConsistency,

  'SM-SAME': onDecision<SignedState>(
    'SM-SAME',
    {
      name: 'Equal order sets',
      cite: 'BGP §4, Theorem 2',
      says: 'After the last round, all loyal lieutenants have the same set V.',
    },
    ({ id, state: { orders } }, { after }, is) => {
      const odd = loyalIn<SignedState>(after, is).find(
        ({ state }) => state.decision !== null && !areSame(state.orders, orders),
      );
      return (
        odd &&
        violation(`${odd.id} has seen ${inWords(odd.state.orders)}, and ${id} ${inWords(orders)}.`, [
          odd.id,
          id,
        ])
      );
    },
  ),

  'SM-ONLY': onLieutenant<SignedState>(
    'SM-ONLY',
    {
      name: 'Order authenticity',
      cite: 'BGP §4, Theorem 2',
      says: 'If the commander is loyal, V contains no order but the one it sent.',
    },
    ({ is: { id, state } }, { after }, is) => {
      const order = loyalOrder(after, is);
      const odd = order === undefined ? undefined : state.orders.find((word) => word !== order);
      return odd === undefined
        ? undefined
        : violation(
            `${id} believes that the commander signed ${odd}; the commander is loyal and signed ${order}.`,
            [id],
          );
    },
  ),

  NOFORGE: onLieutenant<SignedState>(
    'NOFORGE',
    {
      name: 'Unforgeability',
      cite: 'BGP §4, A4',
      says: 'A loyal general’s signature is accepted only on a message that it signed.',
    },
    ({ was, is: { id, state } }, { message }, { faulty, signed }) => {
      const last = state.seen.at(-1);
      if (!message || !last || state.seen.length === was.state.seen.length) return undefined;
      for (let place = 0; place < last.chain.length; place++) {
        const { by } = last.chain[place]!;
        if (faulty.includes(by)) continue;
        const claimed = statement(last.value, last.chain.slice(0, place + 1));
        if (!signed.includes(claimed))
          return violation(`${id} believes that ${by} signed ${last.value}; ${by} never did.`, [id, by]);
      }
      return undefined;
    },
  ),
};
