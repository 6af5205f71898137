/** Lists what an adversary can do in a state, whether or not a menu offers it. */
import type { Action } from '../../src/engine/action.ts';
import { enabled, faultActions, mayHappen } from '../../src/engine/enabled.ts';
import { isPaused } from '../../src/engine/node-faults.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { findInFlight, nodeOf, type World } from '../../src/engine/world.ts';

/** Node by node, with the actions on the messages to it first. `extra` adds some. */
export function possibleActions(
  protocol: Protocol,
  world: World,
  extra: readonly Action[] = [],
  history?: unknown,
): readonly Action[] {
  const all: readonly Action[] = [
    ...enabled(world),
    ...protocol.requests(world),
    ...world.nodes.flatMap(({ id: node, up }) =>
      ((up && protocol.commands?.(world, node, history)) || []).map((command): Action => ({
        kind: 'command',
        node,
        command,
      })),
    ),
    ...(protocol.adminCommands?.(world) ?? []),
    ...extra,
    // Suggested forgeries run into the hundreds.
    ...faultActions(protocol, world).filter(
      ({ kind }) => kind !== 'forge' || !protocol.adversary?.forgery?.suggest,
    ),
  ].filter(
    (action) =>
      mayHappen(protocol, world, action) &&
      !(action.kind === 'command' && isPaused(nodeOf(world, action.node))),
  );
  const once = [...new Map(all.map((action) => [JSON.stringify(action), action])).values()];
  return world.nodes.flatMap(({ id }) => [
    ...world.inFlight
      .filter(({ to }) => to === id)
      .flatMap((message) =>
        once.filter((one) => 'message' in one && findInFlight(world, one.message) === message),
      ),
    ...once.filter((one) => 'node' in one && one.node === id),
  ]);
}
