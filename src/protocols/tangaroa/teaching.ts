/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  mustWait: 'With a smaller quorum, a lying replica could make the correct ones disagree.',
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      'Crash the leader. What must its successor show before the others follow it?',
      'Make the leader Byzantine. Can it get two correct servers to commit different entries?',
    ],
  },
};
