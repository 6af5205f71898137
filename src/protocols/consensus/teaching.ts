/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';

export const consensus: Teaching = {
  idle: 'No algorithm is running here, so with or without a fault, a process decides only when it is told to. A value that it has received is not yet a decision.',
  assumes: 'The algorithm assumes that every message between running processes arrives within its round.',
  lab: {
    scenarios: ['five', 'same'],
    prompts: [
      'Click each process and make it decide. Can you get them all to agree?',
      'Make one process decide and halt before it has heard from the others. What must they decide now?',
    ],
  },
};

export const leader: Teaching = {
  blocks: 'Only the leader decides, and no other process can safely take its place.',
  lab: {
    scenarios: ['three'],
    prompts: [
      'Crash P1 before it decides. What do the others do?',
      'Isolate P1 just after it decides. Do the others decide the same?',
    ],
  },
};

export const benOr: Teaching = {
  lab: {
    scenarios: ['coin'],
    prompts: [
      'Crash one process. Do the other two decide?',
      'Choose another seed in Setup. How many rounds do the coins need this time?',
    ],
  },
};
