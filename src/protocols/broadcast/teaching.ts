/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  decides: ['has', 'have'],
  tolerance: 'Every node relays the value, so a node need not get it from the first sender.',
  rules: {
    'B.1': [
      '',
      'A node stores the first value that it is given before sending it, so that it can go on sending after a crash.',
    ],
    'B.2': [
      '',
      'The sender may crash before reaching every node, so each node that has the value takes on the duty to spread it.',
    ],
    'B.3': ['', 'A node acknowledges only once it has stored a value, so it needs no further copies.'],
    'B.4': ['', 'Only an acknowledgment shows that a message arrived, and a second copy does no harm.'],
    'B.5': [
      '',
      'Acknowledgments are not kept on disk, so a restarted node must assume that the others still lack the value.',
    ],
  },
  lab: {
    scenarios: ['four'],
    prompts: [
      {
        text: 'Drop two of N1’s three messages. Then crash N1. Who gets the value?',
        steps: ['drop', 'drop', 'crash'],
      },
      {
        text: 'Drop all three before you crash N1. Is it a violation that nobody else gets the value?',
        steps: ['drop', 'drop', 'drop', 'crash'],
      },
    ],
  },
};
