/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

const SILENCE =
  'A watcher sees only whether heartbeats arrive, so it cannot tell a crash from a pause or a cut link.';

export const teaching: Teaching = {
  unchanged: 'No watcher changes its mind',
  allServed:
    'Each running watcher goes on trusting P if its heartbeats arrive, and suspecting it if they do not.',
  tolerance: SILENCE,
  blocks: SILENCE,
  waitsFor: 'a heartbeat',
  stalled: 'A process that has not crashed is suspected',
  lab: {
    scenarios: ['one', 'three'],
    prompts: [
      'Crash P. How long does it take until P is suspected?',
      'Isolate P instead. Can a watcher tell the difference?',
      'Reconnect P after it was wrongly suspected. What happens to the timeout?',
    ],
  },
};
