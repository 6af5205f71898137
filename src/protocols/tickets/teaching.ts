/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  blocks: 'M1 puts all requests in order, and no other machine can take its place.',
  lab: {
    scenarios: ['two', 'three'],
    prompts: [
      'Have Ana and Ben request seat 12 at different machines. Who gets it?',
      'Crash M2 and restart it. Then try M1, which orders the requests. What is the difference?',
    ],
  },
};
