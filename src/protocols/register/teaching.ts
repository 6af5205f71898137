/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';

const MISSED_WRITE =
  'It is safe for a replica to miss a write, because every read asks a quorum, which includes one that has it.';

export const register: Teaching = {
  halted: 'No new write can complete',
  quorumFor: ' for a write',
  tolerance: MISSED_WRITE,
  mustWait: 'A smaller group of replicas could miss the latest write, so a client may not settle for fewer.',
  lab: {
    scenarios: ['three', 'five'],
    prompts: [
      'Have a client read X. Why does a read also write?',
      'Crash one replica after another. When do operations stop completing?',
    ],
  },
};

export const twoPhases: Teaching = {
  halted: 'No new write can complete',
  quorumFor: ' for a write',
  tolerance: MISSED_WRITE,
  mustWait: 'A write that reached fewer replicas could be missed by a read.',
  blocks: 'Only the writer can release the locks of its unfinished write.',
  lab: {
    scenarios: ['three', 'five'],
    prompts: [
      'Crash a client between the two phases of its write. What happens to its locks?',
      'Crash one replica after another. When do writes stop completing?',
    ],
  },
};
