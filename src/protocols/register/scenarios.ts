/** Lab scenarios for the register. */
import type { Scenario } from '../../engine/protocol.ts';

export const scenarios: readonly Scenario[] = [
  {
    id: 'three',
    title: 'Three replicas, two clients',
    says: 'C1 writes 7. Start a read at C2, and crash a replica while it runs.',
    nodes: { server: 3, client: 2 },
    seed: 1,
    script: ['submit X=7 to C1'],
  },
  {
    id: 'five',
    title: 'Five replicas, three clients',
    says: 'Two concurrent writes. Change the read quorum size; the write quorum adjusts so that R + W > 5.',
    nodes: { server: 5, client: 3 },
    seed: 1,
    script: ['submit X=7 to C1', 'submit X=8 to C2'],
  },
];
