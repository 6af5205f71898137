/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

const SILENCE =
  'A watcher sees only whether heartbeats arrive, so it cannot tell a crash from a pause or a cut link.';

export const teaching: Teaching = {
  failureTimer: 'patience',
  unchanged: 'No watcher changes its mind',
  allServed:
    'Each running watcher goes on trusting P if its heartbeats arrive, and suspecting it if they do not.',
  tolerance: SILENCE,
  blocks: SILENCE,
  waitsFor: 'a heartbeat',
  stalled: 'A process that has not crashed is suspected',
  rules: {
    'FD.0': [
      'dead-or-slow/signs',
      'A watcher has no evidence against P until a whole timeout passes in silence, so it begins by trusting P.',
    ],
    'FD.1 FD.1b': [
      'dead-or-slow/signs',
      'A crashed process cannot announce its crash, so a running one must keep showing that it is alive.',
    ],
    'FD.2': [
      'dead-or-slow/longer',
      'A heartbeat is the only evidence that P is running, so each one renews the watcher’s trust, even after a suspicion.',
    ],
    'FD.3': [
      'dead-or-slow/silence',
      'Silence is the only sign of a crash, so a watcher must suspect P even though the heartbeats may only be late or lost.',
    ],
  },
  lab: {
    scenarios: ['one', 'three'],
    prompts: [
      { text: 'Crash P. How long does it take until P is suspected?', steps: ['crash'] },
      { text: 'Isolate P instead. Can a watcher tell the difference?', steps: ['cut'] },
      { text: 'Reconnect P after it was wrongly suspected. What happens to the timeout?', steps: ['heal'] },
    ],
  },
};
