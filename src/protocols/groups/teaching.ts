/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import { limitation } from './limitation.ts';

export const teaching: Teaching = {
  failureTimer: 'patience',
  quorumFor: ' for a new view',
  halted: 'No new view can be installed',
  tolerance:
    'The members exclude a process whose heartbeats stop, and admit one that asks to join. Each change is a new view, and multicasts are blocked while the members agree on it.',
  rules: {
    'G.0': [
      'process-groups/speak',
      'Only the first start makes a process a member, because after a crash it may have missed multicasts and must join again.',
    ],
    'G.1 G.5': [
      'process-groups/slow',
      'A crashed member cannot be told from a slow one, so the group acts on suspicion, and a process that was wrongly excluded must join again.',
    ],
    'G.2': [
      'process-groups/speak',
      'Every multicast belongs to one view, so all members know who should deliver it.',
    ],
    'G.2n': [
      'process-groups/middle',
      'The members must agree on the multicasts of a view before the next begins, so a blocked process may not add one.',
    ],
    'G.2p G.2s': [
      'process-groups/speak',
      'All multicasts go through one member, the sequencer, so every member delivers them in the order in which the sequencer sends them.',
    ],
    'G.2r': [
      'process-groups/middle',
      'The old view ended before the request was ordered, so the request would be lost unless it were submitted again.',
    ],
    'G.3': [
      'process-groups/middle',
      'Members must agree on what was delivered in each view, so a multicast is delivered only once, in its own view and after its predecessors.',
    ],
    'G.4': [
      'process-groups/shrink',
      'Silence is taken for a crash, so a running process must keep showing that it is alive.',
    ],
    'G.4x': [
      'process-groups/slow',
      'The group has moved on without this process, which may have missed multicasts and must therefore join as a new member.',
    ],
    'G.4u': [
      'process-groups/slow',
      'A view change needs messages to pass in both directions, so a process that only sends heartbeats could block the group forever.',
    ],
    'G.4c': [
      'process-groups/once',
      'A view needs the answer of every proposed member, so a proposal cannot complete once one of them has accepted a rival.',
    ],
    'G.4b': [
      'process-groups/middle',
      'Only a new view unblocks a member, so the coordinator must start a view change.',
    ],
    'G.4r': [
      'process-groups/middle',
      'Two heartbeats in a row show the same message missing, so it was probably lost, and a second copy does no harm.',
    ],
    'G.5r': [
      'process-groups/once',
      'No reachable process is still a member, so there is no coordinator to admit the others unless one of them takes that role.',
    ],
    'G.5j': [
      'process-groups/slow',
      'A process can enter the group only through a new view, so that all members agree on which multicasts it should deliver.',
    ],
    'G.6': [
      'process-groups/shrink',
      'The proposed members include a majority of the last view, so the remaining members are too few to form a rival view.',
    ],
    'G.6n': [
      'process-groups/once',
      'Without a majority of the last view, going on could split the group, because the other members may be forming a view of their own.',
    ],
    'G.7': [
      'process-groups/middle',
      'A member stops delivering before it reports, so its report stays complete for the old view.',
    ],
    'G.7d': [
      'process-groups/middle',
      'The first report may have been lost, and the coordinator needs one from every proposed member.',
    ],
    'G.7n': [
      'process-groups/once',
      'Accepting an outdated proposal, or one without a majority, could give a view two successors.',
    ],
    'G.8': [
      'process-groups/middle',
      'The members exclude a process whose heartbeats stop, or admit one, through a new view. It carries every reported multicast, so the survivors agree on what was delivered.',
    ],
    'G.9': [
      'process-groups/middle',
      'The new view comes with every multicast that its members reported, so all that move to it from the same view have delivered the same ones.',
    ],
  },
  lab: {
    scenarios: ['five'],
    prompts: [
      {
        text: 'Crash a member. Do the others deliver the same messages before the next view?',
        steps: ['crash'],
      },
      { text: 'Cut two members off from the other three. Which side installs a new view?', steps: ['cut'] },
    ],
  },
  limitation,
};
