/** The SM(m) lieutenant, which accepts valid, timely orders and relays each new one. */
import { note, send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { RETREAT } from './orders.ts';
import { idsInContext, isPath, recipientsOf, roundsLeft, wantedDepth } from './paths.ts';
import {
  choiceOf,
  isGenuine,
  pathOf,
  type Signed,
  type SignedOrder,
  type SignedState,
  statement,
  withSignature,
} from './signed-state.ts';

type Self = Context<SignedState, Signed>;

const { onMessage, onTimer } = bareRulesFor<SignedState, Signed>();

/**
 * A well-formed chain starts with the commander, ends with the sender, has no repeats and omits the receiver.
 */
function isWellFormed(c: Self): boolean {
  const { chain } = c.message;
  return (
    isPath(pathOf(c.message), idsInContext(c)) &&
    chain.at(-1)!.by === c.from &&
    chain.every(({ by }) => by !== c.id)
  );
}

/**
 * A chain of k signatures must arrive by round k, which leaves time to relay it. Early arrival is harmless.
 */
function isInTime(c: Self): boolean {
  const depth = wantedDepth(c.options);
  const { length } = c.message.chain;
  if (!roundsLeft(c.self.round, depth)) return false;
  return !c.isEnabled('SSW-DEADLINE') || (c.self.round <= length && roundsLeft(length, depth));
}

const isAuthentic = (c: Self): boolean =>
  isWellFormed(c) && (!c.isEnabled('SSW-SEALS') || isGenuine(c.message));

const isAcceptable = (c: Self): boolean => isAuthentic(c) && isInTime(c);

/** The state change for accepting an order. */
function withOrder({ self, message: { value, chain } }: Self): Partial<SignedState> {
  const order: SignedOrder = { value, chain };
  return { orders: [...self.orders, value], seen: [...self.seen, order], toRelay: [...self.toRelay, order] };
}

/** The new orders with at most m signatures, which must be relayed. */
const relayed = (c: Self): readonly SignedOrder[] =>
  c.isEnabled('SSW-RELAY')
    ? c.self.toRelay.filter(({ chain }) => chain.length <= wantedDepth(c.options))
    : [];

export const signedLieutenantRules = {
  // A loyal commander signs one order, and nobody can forge its signature (A4). V can then hold only that
  // order (IC2).
  'SM.4': onMessage('Signed', {
    cite: 'BGP §4, SM(m)(2)(A)',
    when: (c) => isAcceptable(c) && c.self.orders.length === 0,
    then: (c) => [set<SignedState>(withOrder(c)), note('took', { about: c.from, because: c.message.value })],
  }),

  // A second signed order proves that the commander is a traitor. It is relayed too, so that all loyal
  // lieutenants have the same V.
  'SM.5': onMessage('Signed', {
    cite: 'BGP §4, SM(m)(2)(B)(i)',
    when: (c) => isAcceptable(c) && !c.self.orders.includes(c.message.value),
    then: (c) => [set<SignedState>(withOrder(c)), note('took', { about: c.from, because: c.message.value })],
  }),

  'SM.7': onMessage('Signed', {
    cite: 'BGP §4, SM(m)(2)(B)',
    when: isAcceptable,
    then: ({ self, message: { value, chain } }) => [
      set<SignedState>({ seen: [...self.seen, { value, chain }] }),
    ],
  }),

  'SM.2': onMessage('Signed', {
    cite: 'BGP §4, A4',
    when: (c) => !isAuthentic(c),
    then: (c) => [note('refused', { about: c.from, because: 'seal' })],
  }),

  // The order is genuine but late. If it counted, traitors could show it to one lieutenant when no round is
  // left to relay it, and V would differ.
  'SM.3': onMessage('Signed', {
    cite: 'BGP §4 and §6',
    then: (c) => [note('refused', { about: c.from, because: 'late' })],
  }),

  'SM.6a': onTimer('round', {
    cite: 'BGP §4, SM(m)(1)',
    when: ({ self }) => self.round === 0,
    then: () => [set<SignedState>({ round: 1 }), start('round')],
  }),

  // Every order that one loyal lieutenant accepts reaches all of them. Either it is relayed here, or it has m
  // + 1 signatures, of which one is from a loyal general who has already sent it to the others (Theorem 2).
  'SM.6': onTimer('round', {
    cite: 'BGP §4, SM(m)(2)(B)(ii)',
    when: (c) => roundsLeft(c.self.round + 1, wantedDepth(c.options)),
    then: (c) => [
      set<SignedState>({ round: c.self.round + 1, toRelay: [] }),
      ...relayed(c).flatMap((order) => {
        const signed: Signed = { type: 'Signed', ...withSignature(order, c.id) };
        const on = signed.chain.map(({ by }) => by);
        return [
          note('signed', { because: `${statement(order.value, order.chain)} ${c.id}` }),
          ...recipientsOf(c, [...on, c.id]).map((to) => send(to, signed)),
        ];
      }),
      start('round'),
    ],
  }),

  // All loyal lieutenants have the same set V (SM.6), and choice ignores the order of arrival, so they agree
  // (IC1).
  'SM.8': onTimer('round', {
    cite: 'BGP §4, SM(m)(3)',
    then: (c) => {
      const { self } = c;
      const otherwise = c.isEnabled('SSW-CHOICE') ? RETREAT : (self.orders[0] ?? RETREAT);
      const decision = choiceOf(self.orders, otherwise);
      return [
        set<SignedState>({ round: self.round + 1, toRelay: [], decision }),
        note('decided', { because: decision }),
      ];
    },
  }),
};
