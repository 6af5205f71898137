/** Recognizes the stale leader that blocks every election. */
import { isActive, isEnabledAt } from '../../engine/node-faults.ts';
import { withVerb } from '../../engine/words.ts';
import { isCut, type Node, type World } from '../../engine/world.ts';
import { serversOf } from '../kit/judging.ts';
import { quorum } from './checks.ts';
import type { ServerState } from './state.ts';

export function limitation(world: World): string | undefined {
  const servers = serversOf(world) as readonly Node<ServerState>[];
  const voters = servers.filter((node) => isActive(node) && world.byzantine[node.id] !== 'stays silent');
  const [leader, successor] = voters.filter(({ state }) => state.role === 'leader');
  if (!leader || successor || voters.length !== quorum({ size: servers.length })) return undefined;
  // Across a cut, its vote would not help.
  if (voters.some((from) => voters.some((to) => isCut(world, from.id, to.id)))) return undefined;
  const { id, state } = leader;
  const ahead = voters.filter((node) => node.state.term > state.term).map((node) => node.id);
  return ahead.length > 0 && !(id in world.byzantine) && isEnabledAt(world, leader, 'TSW-LAZY')
    ? `${id} keeps leading term ${state.term}, while ${withVerb(ahead, 'moves', 'move')} on. An election needs its vote, but a leader never times out and so never votes. Tangaroa’s original implementation has the same flaw.`
    : undefined;
}
