/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  assumes: 'The computers assume that every message arrives within its round.',
};
