/** Judges whether the faults of a state leave a quorum. Without one, no protocol can be blamed for a stall. */
import type { Protocol } from '../../engine/protocol.ts';
import { collectorsOf, isMetBy } from '../../engine/quorum.ts';
import { isCut, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { serversOf } from './time-scale.ts';

/**
 * Tests whether some nodes suffice for progress. Any collector may be the next to lead, so they must meet the needs of
 * all. A protocol that declares no quorum is taken to need a majority, or all but those that it tolerates.
 */
export function quorumTest(protocol: Protocol, world: World): (nodes: readonly NodeId[]) => boolean {
  const { isQuorum, tolerates } = protocol;
  if (isQuorum) return (nodes) => isQuorum(world, nodes);
  const [servers, collectors] = [serversOf(world), collectorsOf(protocol, world)];
  if (collectors.length === 0)
    return ({ length }) =>
      tolerates ? length >= servers.length - tolerates(world.setup) : length > servers.length / 2;
  return (nodes) =>
    collectors.some(({ node }) => nodes.includes(node) || !servers.includes(node)) &&
    collectors.every(({ needs }) => isMetBy(needs, nodes));
}

/** Whether some correct, running servers, including `member`, form a quorum and can all exchange messages with each other. */
export function hasConnectedQuorum(protocol: Protocol, world: World, member?: NodeId): boolean {
  const isQuorum = quorumTest(protocol, world);
  const isLinked = (a: NodeId, b: NodeId): boolean => a !== b && !isCut(world, a, b) && !isCut(world, b, a);
  const canGrow = (group: readonly NodeId[], others: readonly NodeId[]): boolean =>
    isQuorum(group) ||
    others.some((one, i) =>
      canGrow(
        [...group, one],
        others.slice(i + 1).filter((other) => isLinked(one, other)),
      ),
    );
  const servers = serversOf(world).filter((id) => nodeOf(world, id).up && !(id in world.byzantine));
  return member === undefined
    ? canGrow([], servers)
    : canGrow(
        [member],
        servers.filter((id) => isLinked(member, id)),
      );
}
