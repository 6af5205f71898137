/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  tolerance: 'A miner needs no quorum to add a block, so the chain grows as long as any miner runs.',
  whyUnsafe:
    'The chain forked, and both branches gained blocks. An honest miner follows the longest chain that it has seen, however many confirmations another branch has.',
  waitsFor: 'a block with the payment',
  rules: {
    'N.1': ['nakamoto/lottery', 'A miner needs no permission, and its chance depends only on its work.'],
    'N.2 N.3': [
      'nakamoto/fork',
      'Nobody knows who will find the next block, so every miner needs the payment.',
    ],
    'N.4': ['nakamoto/lottery', 'The work in a block is its finder’s vote for the whole chain before it.'],
    'N.5': ['nakamoto/fork', 'The longest chain holds the most work, and every miner can check that alone.'],
    'N.6': [
      'nakamoto/fork',
      'A chain that is no longer than the miner’s own holds no more work, so there is no reason to switch.',
    ],
    'N.7 N.8': [
      'nakamoto/names',
      'A chain may spend the coin only once, so a miner keeps the first payment that it hears of.',
    ],
    'A.1 A.2 A.3': [
      'nakamoto/attack',
      'The seller must see only the public payment until he has handed over the goods.',
    ],
    'A.4': ['nakamoto/attack', 'Honest miners adopt any valid chain that is longer, whoever mined it.'],
  },
  lab: {
    scenarios: ['four'],
    prompts: [
      {
        text: 'Crash three of the four miners. Does the chain still grow?',
        steps: ['crash', 'crash', 'crash'],
      },
      { text: 'Cut only the link between M1 and M4. How do their blocks reach each other?', steps: ['cut'] },
      {
        text: 'Cut M1 off until it has found two blocks, and then heal the network. What becomes of them?',
        steps: ['cut', 'heal'],
      },
    ],
  },
};
