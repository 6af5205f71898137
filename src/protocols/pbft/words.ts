/** Text helpers for PBFT's narration. */
import type { Order } from './state.ts';

/** A request with its sequence number, for narration. */
export const orderInWords = ({ request, n }: Order): string =>
  `${request.noop ? 'the null request' : request.command} at sequence number ${n}`;
