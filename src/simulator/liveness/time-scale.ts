/** What counts as a short or a long time for a protocol, and who leads it. */
import { type Leader, leadersOf, newestOf } from '../../engine/facts.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';

/** The longest timeout of any node, or a few message delays if that is more, in virtual ms. */
export function timeScale({ kinds }: Protocol, { setup, network }: World): number {
  const lengths = [...setup.cluster.byKind.keys()]
    .flatMap((kind) => Object.values(kinds[kind]!.timers(setup.options)))
    .map((length) => (typeof length === 'number' ? length : length.max));
  return Math.max(4 * network.latencyMax, 1, ...lengths);
}

/** The correct, running leader of the highest epoch. */
export const leaderOf = ({ facts }: Protocol, world: World): Leader | undefined =>
  newestOf(
    leadersOf(facts, world).filter(({ id }) => isActive(nodeOf(world, id)) && !(id in world.byzantine)),
  );

/** The nodes other than clients. */
export const serversOf = ({ nodes }: World): readonly NodeId[] =>
  nodes.flatMap(({ id, kind }) => (kind === 'client' ? [] : [id]));

/** The highest epoch of a correct node. */
export const highestEpoch = ({ facts }: Protocol, world: World): number =>
  Math.max(
    0,
    ...world.nodes.map((node) => (node.id in world.byzantine ? 0 : (facts.node(node, world).epoch ?? 0))),
  );
