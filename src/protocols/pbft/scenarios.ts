/** Lab scenarios for PBFT. */
import type { Scenario } from '../../engine/protocol.ts';

export const scenarios: readonly Scenario[] = [
  {
    id: 'four',
    title: 'Four replicas (f = 1)',
    says: 'Follow a request through the three phases. Then make a replica or a client Byzantine.',
    nodes: { server: 4, client: 2 },
    seed: 1,
    script: ['submit X=1 to C1'],
  },
  {
    id: 'seven',
    title: 'Seven replicas (f = 2)',
    says: 'A quorum is five replicas, and each request takes 92 messages.',
    nodes: { server: 7, client: 1 },
    seed: 1,
    script: ['submit X=1 to C1'],
  },
  {
    id: 'two-faces',
    title: 'An equivocating primary',
    says: 'S1 assigns sequence number 1 to X=1 at S2, but to X=2 at S3 and S4. Which request commits?',
    nodes: { server: 4, client: 2 },
    seed: 1,
    script: ['S1 turns traitor and equivocates to S3 S4 C2', 'submit X=1 to C1', 'submit X=2 to C2'],
  },
  {
    id: 'three',
    title: 'Three replicas, one Byzantine',
    says: 'A quorum is two of three here. S1 sends conflicting PRE-PREPAREs to S2 and S3.',
    nodes: { server: 3, client: 2 },
    options: { enough: '3f' },
    seed: 1,
    script: ['S1 turns traitor and equivocates to S3 C2', 'submit X=1 to C1', 'submit X=2 to C2'],
  },
  {
    id: 'silent',
    title: 'A silent primary',
    says: 'S1 ignores the request. The backups time out and start a view change.',
    nodes: { server: 4, client: 1 },
    seed: 1,
    script: ['S1 turns traitor and stays silent', 'submit X=1 to C1'],
  },
];
