/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  isBlockedBy: ({ role }) => role === 'leader',
  blocks: 'M1 puts all requests in order, and no other machine can take its place.',
  rules: {
    'T.1': [
      'same-order/lost',
      'A client that misses a reply asks again, and executing the request twice could change the result.',
    ],
    'T.2 T.4': [
      'same-order/order',
      'M1 alone puts the requests in order, so every machine that follows that order reaches the same result.',
    ],
    'T.3': [
      'two-machines/ask',
      'A machine that answered by itself could sell a seat that another machine is selling at the same moment.',
    ],
    'T.5': [
      'same-order/order',
      'Machines are sure to reach the same state only if they execute the same commands in the same order, with none left out.',
    ],
    'CL.2': [
      'two-machines/ask',
      'Every correct machine executes the requests in M1’s order, so no correct machine would give a different answer.',
    ],
    'CL.3': [
      'two-machines/silent',
      'A client cannot tell a lost message from a crashed machine, and asking again is safe because the request keeps its number.',
    ],
  },
  lab: {
    scenarios: ['two', 'three'],
    prompts: [
      {
        text: 'Have Ana and Ben request seat 12 at different machines. Who gets it?',
        steps: ['command', 'command'],
      },
      {
        text: 'Crash M2 and restart it. Then try M1, which orders the requests. What is the difference?',
        steps: ['crash', 'restart', 'crash'],
      },
    ],
  },
};
