/** Search guides for VR's deep counterexamples. */
import type { Guide } from '../../engine/protocol.ts';
import { findInFlight, nodeOf } from '../../engine/world.ts';

export const guides: readonly Guide[] = [
  {
    off: 'VSW-LEASE',
    says: 'S1 gets a lease from S2 and is then isolated with C2. S3 receives nothing from S1 and times out.',
    nodes: { server: 3, client: 2 },
    options: { lease: 90 },
    allows(action, world) {
      const hasLease = nodeOf(world, 'S1').timers.lease !== undefined;
      if (action.kind === 'fire')
        return hasLease
          ? ['S3', 'C1'].includes(action.node)
          : action.node === 'S1' && action.timer === 'idle';
      if (action.kind === 'command') return hasLease;
      if (action.kind !== 'deliver') return false;
      const { from, to } = findInFlight(world, action.message)!;
      const ends = [from, to];
      if (ends.includes('C2')) return ends.includes('S1');
      return !ends.includes('S1') || (!hasLease && ends.includes('S2'));
    },
  },
];
