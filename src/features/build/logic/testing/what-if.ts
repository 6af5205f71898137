/** Handlers depend on nothing but their state, so a test can ask what one would do without changing its run. */
import type { Records } from '../../../../api/handlers/types.ts';
import { perform } from '../../../../engine/perform.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { withNode } from '../../../../engine/transition.ts';
import { type Message, type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import { remembered } from './remembered.ts';

const restarts = new WeakMap<Protocol, WeakMap<object, Map<NodeId, unknown>>>();

/**
 * What a running server in this state would have after a crash and `onStart`, which may restore what was persisted under
 * other names. That depends only on its disk, so it is computed once for each.
 */
export function stateAfterRestart<S extends Records>(
  protocol: Protocol,
  world: World,
  node: NodeId,
  state: S,
): S {
  const byDisk = remembered(restarts, protocol, () => new WeakMap());
  const byNode = remembered(byDisk, state.$disk, () => new Map());
  return remembered(byNode, node, () => {
    const alone = { ...withNode(world, { ...nodeOf(world, node), state }), inFlight: [] };
    const down = perform(protocol, alone, { kind: 'crash', node }).world;
    return nodeOf(perform(protocol, down, { kind: 'restart', node }).world, node).state;
  }) as S;
}

/** The state of a running server if the message reached it now. */
export function stateAfterReceiving(protocol: Protocol, world: World, message: Message): unknown {
  const connected: World = { ...world, cuts: world.cuts.map(() => 0), inFlight: [{ ...message, lost: '' }] };
  return nodeOf(perform(protocol, connected, { kind: 'deliver', message: message.id }).world, message.to)
    .state;
}
