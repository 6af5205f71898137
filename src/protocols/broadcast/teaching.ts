/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  decides: ['has', 'have'],
  tolerance:
    'Every node relays the value, so it spreads as long as one node that has it can reach the others.',
  lab: {
    scenarios: ['four'],
    prompts: [
      'Drop two of N1’s three messages. Then crash N1. Who gets the value?',
      'Drop all three before you crash N1. Is it a violation that nobody else gets the value?',
    ],
  },
};
