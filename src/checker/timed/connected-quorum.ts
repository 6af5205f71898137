/** Judges whether the faults of a state leave a quorum. Without one, no protocol can be blamed for a stall. */
import type { Protocol } from '../../engine/protocol.ts';
import { isCut, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { serversOf } from './time-scale.ts';

export function isQuorumIn(protocol: Protocol, world: World, nodes: readonly NodeId[]): boolean {
  if (protocol.isQuorum) return protocol.isQuorum(world, nodes);
  const { length } = serversOf(world);
  return protocol.tolerates
    ? nodes.length >= length - protocol.tolerates(world.setup)
    : nodes.length > length / 2;
}

/** Whether some correct, running servers, including `member`, form a quorum and can all exchange messages with each other. */
export function hasConnectedQuorum(protocol: Protocol, world: World, member?: NodeId): boolean {
  const isLinked = (a: NodeId, b: NodeId): boolean => a !== b && !isCut(world, a, b) && !isCut(world, b, a);
  const canGrow = (group: readonly NodeId[], others: readonly NodeId[]): boolean =>
    isQuorumIn(protocol, world, group) ||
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
