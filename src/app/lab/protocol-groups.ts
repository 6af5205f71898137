/** The groups of the lab's protocol menu. */
import { protocols } from '../../protocols/index.ts';

const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Crash faults': ['raft', 'paxos', 'multi-paxos', 'vr'],
  'Byzantine faults': ['generals', 'signed', 'pbft', 'tangaroa', 'byzantine-paxos', 'leaderless', 'shuttle'],
  Foundations: ['tickets', 'consensus', 'leader', 'ben-or', 'detector'],
  'Related problems': ['two-phase-commit', 'register', 'two-phases', 'broadcast', 'groups'],
};

/** Every registered protocol's id under a title. Users' protocols come first. */
export function protocolGroups(): readonly (readonly [title: string, ids: readonly string[]])[] {
  const listed = Object.values(GROUPS).flat();
  const own = Object.keys(protocols).filter((id) => !listed.includes(id));
  return [...(own.length > 0 ? [['Your protocols', own] as const] : []), ...Object.entries(GROUPS)];
}
