/** The state and messages of SM(m). */
import type { NodeId } from '../../engine/world.ts';
import type { Path } from './paths.ts';
import type { RoundState } from './state.ts';

/** A modeled signature. It is valid if `under` matches the order and the signers before it. */
export interface Signature {
  readonly by: NodeId;
  /** The signed text: the order and the earlier signers, such as `ATTACK C L1`. */
  readonly under: string;
}

/** An order with its signature chain, the commander's first. */
export interface SignedOrder {
  readonly value: string;
  readonly chain: readonly Signature[];
}

export interface Signed extends SignedOrder {
  readonly type: 'Signed';
}

export interface SignedState extends RoundState {
  /** The paper's V: the distinct accepted orders, in order of arrival. */
  readonly orders: readonly string[];
  /** All accepted messages, in order of arrival. */
  readonly seen: readonly SignedOrder[];
  /** The orders to sign and relay in the next round. */
  readonly toRelay: readonly SignedOrder[];
  readonly decision: string | null;
}

/** The text that a signature covers: the order and the earlier signers. */
export const statement = (value: string, earlier: readonly { readonly by: NodeId }[]): string =>
  [value, ...earlier.map(({ by }) => by)].join(' ');

/** The order with one more signature. */
export const withSignature = ({ value, chain }: SignedOrder, by: NodeId): SignedOrder => ({
  value,
  chain: [...chain, { by, under: statement(value, chain) }],
});

/** Whether the signature at this index is valid. */
export const isValidSignature = ({ value, chain }: SignedOrder, place: number): boolean =>
  chain[place]!.under === statement(value, chain.slice(0, place));

/** Whether all signatures are valid. */
export const isGenuine = (order: SignedOrder): boolean =>
  order.chain.every((_, place) => isValidSignature(order, place));

/** The distinct orders seen with a valid signature of the commander. */
export const provenIn = ({ seen }: Pick<SignedState, 'seen'>): readonly string[] => [
  ...new Set(seen.filter((order) => isValidSignature(order, 0)).map(({ value }) => value)),
];

/** The signers as a path, starting with the commander. */
export const pathOf = ({ chain }: Pick<SignedOrder, 'chain'>): Path => chain.map(({ by }) => by).join('.');

/**
 * The paper's choice(V): the only order, or else the default. Any fixed function of the set gives agreement.
 */
export const choiceOf = (orders: readonly string[], otherwise: string): string =>
  orders.length === 1 ? orders[0]! : otherwise;
