/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';

const LIARS = 'With a smaller quorum, a lying replica could make the correct ones disagree.';

export const leaderless: Teaching = {
  mustWait: LIARS,
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      'Crash any one server. Does it matter which?',
      'Make a server Byzantine. Do the correct servers still agree?',
    ],
  },
};

export const byzantinePaxos: Teaching = {
  mustWait: LIARS,
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      'Crash the leader of the first ballot. Who leads the next one?',
      'Make that leader Byzantine instead. Do the correct servers still agree?',
    ],
  },
};
