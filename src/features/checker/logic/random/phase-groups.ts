/** Chooses the group of nodes that take part in a phase of a random run. */
import type { Value } from '../../../../engine/declarations.ts';
import { isSameValue, leadersOf } from '../../../../engine/facts.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import type { Rng } from '../rng.ts';

/** The nodes of the most numerous kind other than clients: those that form quorums. */
export function replicasOf({ setup }: World): readonly NodeId[] {
  let most: readonly NodeId[] = [];
  for (const [kind, ids] of setup.cluster.byKind)
    if (kind !== 'client' && ids.length > most.length) most = ids;
  return most;
}

/** Usually a bare majority of the replicas, with as few of `avoided` as possible. Byzantine nodes belong to every group. */
export function drawGroup(world: World, rng: Rng, avoided: readonly NodeId[] = []): readonly NodeId[] {
  const replicas = replicasOf(world);
  const byzantine = Object.keys(world.byzantine);
  const size = rng.chance(0.65) ? (replicas.length >> 1) + 1 : 1 + rng.below(replicas.length);
  const correct = replicas.filter((id) => !byzantine.includes(id));
  const others = world.setup.cluster.ids.filter((id) => !replicas.includes(id) && !byzantine.includes(id));
  return [
    ...byzantine,
    ...rng
      .sample(correct, Infinity)
      .sort((a, b) => Number(avoided.includes(a)) - Number(avoided.includes(b)))
      .slice(0, Math.max(1, size - byzantine.length)),
    ...rng.sample(others, 1 + rng.below(others.length + 1)),
  ];
}

/** A bare majority, and all other nodes. It leaves out as many of `avoided` as it can, starting with the first, but never `kept`. */
export function groupWithout(
  avoided: readonly (NodeId | undefined)[],
  world: World,
  rng: Rng,
  kept?: NodeId,
): readonly NodeId[] {
  const replicas = replicasOf(world);
  const correct = replicas.filter((id) => !(id in world.byzantine));
  const size = Math.max((replicas.length >> 1) + 1, 2 * (replicas.length - correct.length) + 1);
  const outside = [...new Set([...avoided, ...rng.sample(correct, Infinity)])]
    .filter((id) => id !== kept && correct.includes(id!))
    .slice(0, replicas.length - size);
  return world.setup.cluster.ids.filter((id) => !outside.includes(id));
}

/** The correct server that has committed most, and how far. */
export function highestCommit(
  { facts }: Protocol,
  world: World,
): { readonly node: NodeId; readonly index: number } {
  const commits = world.nodes.map((node) =>
    node.id in world.byzantine ? 0 : (facts.log(node)?.committed ?? 0),
  );
  const index = Math.max(...commits);
  return { node: world.nodes[commits.indexOf(index)]!.id, index };
}

/** The other servers that store the last entry that this one has committed. */
export function holdersOf({ facts }: Protocol, world: World, id: NodeId): readonly NodeId[] {
  const { committed = 0 } = facts.log(nodeOf(world, id)) ?? {};
  const valueOf = (node: Node): Value => {
    const log = facts.log(node);
    return log && log.first <= committed && committed <= log.last ? log.entry(committed)?.value : undefined;
  };
  const value = valueOf(nodeOf(world, id));
  return value === undefined
    ? []
    : world.nodes
        .filter((node) => node.id !== id && isSameValue(valueOf(node), value))
        .map((node) => node.id);
}

/** The highest epoch of a node that considers itself leader. */
export const ledEpochOf = (protocol: Protocol, world: World, leaders: readonly NodeId[]): number =>
  Math.max(-1, ...leaders.map((id) => protocol.facts.node(nodeOf(world, id), world).epoch ?? 0));

/** The nodes that consider themselves leader, from the oldest epoch to the newest. */
export const leadersByEpoch = ({ facts }: Protocol, world: World): readonly NodeId[] =>
  leadersOf(facts, world)
    .toSorted((a, b) => a.epoch - b.epoch)
    .map(({ id }) => id);
