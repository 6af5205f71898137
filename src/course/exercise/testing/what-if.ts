/** Handlers depend on nothing but their state, so a test can ask what one would do without changing its run. */
import { perform } from '../../../engine/perform.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { type Message, type NodeId, nodeOf, type World } from '../../../engine/world.ts';

/** A running server's state after a crash and `onStart`, which may restore what was persisted under other names. */
export function stateAfterRestart(protocol: Protocol, world: World, node: NodeId): unknown {
  const down = perform(protocol, { ...world, inFlight: [] }, { kind: 'crash', node }).world;
  return nodeOf(perform(protocol, down, { kind: 'restart', node }).world, node).state;
}

/** The state of a running server if the message reached it now. */
export function stateAfterReceiving(protocol: Protocol, world: World, message: Message): unknown {
  const connected: World = { ...world, cuts: world.cuts.map(() => 0), inFlight: [{ ...message, lost: '' }] };
  return nodeOf(perform(protocol, connected, { kind: 'deliver', message: message.id }).world, message.to)
    .state;
}
