/** Which nodes a node can hear from, and whether they are a quorum. Explanations and the model checker both ask this. */
import type { Link } from '../../engine/action.ts';
import { isPaused } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type Collector, collectorsOf, type QuorumNeed } from '../../engine/quorum.ts';
import { isCut, type NodeId, nodeOf, type World } from '../../engine/world.ts';

/** `inactive`: it has restarted, in a protocol that does not let a crashed node rejoin. */
export type Obstacle = 'down' | 'paused' | 'recovering' | 'inactive' | 'silent' | 'cut off';

export interface Absentee {
  readonly node: NodeId;
  readonly obstacle: Obstacle;
  /** The node from which it is cut off, if a third one is still linked to both. */
  readonly onlyFrom?: NodeId;
  /** The link that is cut, if its opposite works. */
  readonly oneWay?: Link;
}

/** Why a node answers nobody. */
export function obstacleAt({ facts }: Protocol, world: World, id: NodeId): Obstacle | undefined {
  const node = nodeOf(world, id);
  if (!node.up) return 'down';
  if (isPaused(node)) return 'paused';
  if (world.byzantine[id] === 'stays silent') return 'silent';
  const { role } = facts.node(node, world);
  return role === 'recovering' || role === 'inactive' ? role : undefined;
}

/** Those of `others` that cannot answer `asker`. A broadcast needs only the link toward it. */
export function absentees(
  protocol: Protocol,
  world: World,
  asker: NodeId,
  others: readonly NodeId[],
  isBroadcast = false,
): readonly Absentee[] {
  const isLinked = (a: NodeId, b: NodeId): boolean => a !== b && !(isCut(world, a, b) && isCut(world, b, a));
  return others.flatMap((node): Absentee | [] => {
    const obstacle = obstacleAt(protocol, world, node);
    if (obstacle) return { node, obstacle };
    if (!isCut(world, node, asker) && (isBroadcast || !isCut(world, asker, node))) return [];
    const isBridged = world.nodes.some(({ id }) => isLinked(id, node) && isLinked(id, asker));
    return {
      node,
      obstacle: 'cut off',
      ...(isBridged && { onlyFrom: asker }),
      ...(isLinked(node, asker) && { oneWay: isCut(world, node, asker) ? [node, asker] : [asker, node] }),
    };
  });
}

/** How close one node comes to a quorum. */
export interface QuorumReach {
  readonly node: NodeId;
  /** Of several sets of voters, the one in which it has the least to spare. */
  readonly need: QuorumNeed & { readonly noun: string };
  readonly isJoint: boolean;
  /** Some nodes of the voters' kind are not among them. */
  readonly hasOutsiders: boolean;
  /** Its link to some voter works in only one direction. */
  readonly hasOneWayLink: boolean;
  readonly present: readonly NodeId[];
  readonly absent: readonly Absentee[];
  readonly suffices: boolean;
  readonly leads: boolean;
  readonly isElecting: boolean;
  readonly epoch: number;
}

export function reachOf(protocol: Protocol, world: World, { node, needs }: Collector): QuorumReach {
  const { spare, ...closest } = needs
    .map((need) => {
      const absent = absentees(protocol, world, node, need.voters, need.isBroadcast);
      const present = need.voters.filter((voter) => absent.every((one) => one.node !== voter));
      const { kind } = nodeOf(world, need.voters[0]!);
      const hasOutsiders = need.voters.length < world.setup.cluster.byKind.get(kind)!.length;
      return {
        need: { noun: kind, ...need },
        hasOutsiders,
        hasOneWayLink: need.voters.some((id) => isCut(world, node, id) !== isCut(world, id, node)),
        present,
        absent,
        spare: present.length - need.needed,
      };
    })
    .reduce((a, b) => (b.spare < a.spare ? b : a));
  const { leads, isElecting, epoch = 0 } = protocol.facts.node(nodeOf(world, node), world);
  return { node, ...closest, isJoint: needs.length > 1, suffices: spare >= 0, leads, isElecting, epoch };
}

/**
 * One for each working node that collects quorums: leaders first, then candidates, and among equals the newest and the
 * best connected. Undefined if the protocol's quorum is unknown.
 */
export function reachesIn(protocol: Protocol, world: World): readonly QuorumReach[] | undefined {
  const collectors = collectorsOf(protocol, world);
  if (collectors.length === 0) return undefined;
  return collectors
    .filter(({ node }) => !obstacleAt(protocol, world, node))
    .map((collector) => reachOf(protocol, world, collector))
    .sort(
      (a, b) =>
        Number(b.leads) - Number(a.leads) ||
        Number(b.isElecting) - Number(a.isElecting) ||
        b.present.length - a.present.length ||
        b.epoch - a.epoch,
    );
}

export const lacksQuorum = (protocol: Protocol, world: World): boolean =>
  reachesIn(protocol, world)?.every(({ suffices }) => !suffices) ?? false;

/** Whether a node neither has a quorum nor can talk to any member of one. */
export function isStranded(protocol: Protocol, world: World, id: NodeId): boolean {
  const isLinked = (other: NodeId): boolean => !isCut(world, id, other) && !isCut(world, other, id);
  return (
    reachesIn(protocol, world)?.every(
      ({ node, suffices, present }) => !suffices || ![node, ...present].some(isLinked),
    ) ?? false
  );
}
