/** Chooses who makes the request that the user asks for with one click. */
import type { Action } from '../../engine/action.ts';
import { keepsLogs } from '../../engine/facts.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type NodeId, nodeOf, nodesOf, type World } from '../../engine/world.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { issuedCommands, nextInSequence, requestsIn } from './commands.ts';
import { leaderIn } from './workload.ts';

/** The clients, or else whoever takes requests. */
function requestersIn(protocol: Protocol, world: World): readonly NodeId[] {
  const clients = nodesOf(world, 'client').map(({ id }) => id);
  return clients.length > 0 ? clients : [...new Set(requestsIn(protocol, world).map(({ node }) => node))];
}

/** Whether the protocol has an endless sequence of requests. */
export function takesRequests(run: Run): boolean {
  const { world } = run.branch.moments[0]!;
  const [node = world.nodes[0]!.id] = requestersIn(run.protocol, world);
  return nextInSequence(run, world, node) !== undefined;
}

/**
 * The requesters take turns. A client has one request under way at a time, so the rest of a burst goes straight to the leader
 * if that takes commands, and otherwise queues at the clients. Undefined if nobody is up who could make one.
 */
export function nextRequest(run: Run, world: World): Action | undefined {
  const { protocol, branch } = run;
  const first = branch.moments[0]!.world;
  const { ids } = world.setup.cluster;
  const last = ids.indexOf(issuedCommands(branch).last?.node ?? '');
  const inTurn = [...ids.slice(last + 1), ...ids.slice(0, last + 1)].filter((id) =>
    isActive(nodeOf(world, id)),
  );
  const [now, ever] = [world, first].map((one) =>
    inTurn.filter((id) => requestersIn(protocol, one).includes(id)),
  );
  const waiting = protocol.waiting?.(world) ?? [];
  const leader = keepsLogs(protocol.facts, world) ? leaderIn(protocol, world)?.id : undefined;
  const takesCommands = (id: NodeId): boolean =>
    Object.values(protocol.kinds[nodeOf(world, id).kind]!.rules).some(
      ({ stimulus }) => stimulus.on === 'command',
    );
  const node =
    now!.find((id) => !waiting.includes(id)) ??
    (leader !== undefined && takesCommands(leader) ? leader : (now![0] ?? ever![0]));
  const command = node && (nextInSequence(run, world, node) ?? nextInSequence(run, first, node));
  return command ? { kind: 'command', node, command } : undefined;
}
