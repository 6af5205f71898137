/** Search guides for the generals' deep counterexamples. */
import type { Guide } from '../../engine/protocol.ts';

export const guides: readonly Guide[] = [
  {
    off: 'GSW-SENDER',
    says: 'L3 is the only traitor, and impersonates other generals to L1.',
    nodes: { commander: 1, lieutenant: 3 },
    allows: (action, { byzantine }) => {
      switch (action.kind) {
        case 'turn':
          return action.node === 'L3' && byzantine.L3 === undefined;
        case 'forge':
          return action.to === 'L1' && action.text.includes(' as ');
        default:
          return action.kind === 'deliver' || action.kind === 'fire';
      }
    },
  },
];
