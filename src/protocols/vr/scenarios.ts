/** Lab scenarios for Viewstamped Replication. */
import type { Scenario } from '../../engine/protocol.ts';
import { fiveServers, seven } from '../kit/scenarios.ts';

export const scenarios: readonly Scenario[] = [
  {
    id: 'three',
    title: 'Three replicas',
    says: 'The view-number determines the primary. Send a request, then crash the primary.',
    nodes: { server: 3, client: 2 },
    seed: 4,
    script: ['submit X=1 to C1'],
  },
  fiveServers,
  {
    id: 'number-one-twice',
    title: 'One op-number, two requests',
    says: 'S1 assigned op-number 1 to X=1 and was cut off. S2 assigned it to X=2. The partition has just healed. Which request survives?',
    nodes: { server: 3, client: 2 },
    seed: 4,
    held: true,
    script: [
      'submit X=1 to C1',
      'S1 hears ClientRequest from C1',
      'drop all',
      'partition S1 C1 | S2 S3 C2',
      'fire patience of S2',
      'settle',
      'submit X=2 to C2',
      'drop all',
      'fire retry of C2',
      'settle',
      'heal',
      'release timers',
    ],
  },
  {
    id: 'other-members',
    title: 'Reconfiguration',
    says: 'S1, S2 and S3 form the group. To replace S1 and S2, submit members=S3 S4 S5 to C1.',
    nodes: { server: 5, client: 1 },
    options: { voters: 3 },
    seed: 4,
  },
  seven('Viewstamped Replication'),
];
