/** What counts as a short or a long time for a protocol, and who leads it. */
import { isActive } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { NodeId, World } from '../../../engine/world.ts';

/** The longest timeout of any node, or a few message delays if that is more, in virtual ms. */
export function timeScale({ kinds }: Protocol, { setup, network }: World): number {
  const lengths = [...setup.cluster.byKind.keys()]
    .flatMap((kind) => Object.values(kinds[kind]!.timers(setup.options)))
    .map((length) => (typeof length === 'number' ? length : length.max));
  return Math.max(4 * network.latencyMax, 1, ...lengths);
}

export interface Leader {
  readonly id: NodeId;
  readonly epoch: number;
}

/** The correct, running leader of the highest epoch. */
export function leaderOf({ viewModel }: Protocol, world: World): Leader | undefined {
  let leader: Leader | undefined;
  for (const node of world.nodes) {
    if (!isActive(node) || node.id in world.byzantine) continue;
    const { mark, epoch: { number: epoch = 0 } = {} } = viewModel.nodeDisplay(node, world);
    if (mark === 'crown' && epoch > (leader?.epoch ?? -Infinity)) leader = { id: node.id, epoch };
  }
  return leader;
}

/** The nodes other than clients. */
export const serversOf = ({ nodes }: World): readonly NodeId[] =>
  nodes.flatMap(({ id, kind }) => (kind === 'client' ? [] : [id]));

/** The highest epoch of a correct node. */
export const highestEpoch = ({ viewModel }: Protocol, world: World): number =>
  Math.max(
    0,
    ...world.nodes.map((node) =>
      node.id in world.byzantine ? 0 : (viewModel.nodeDisplay(node, world).epoch?.number ?? 0),
    ),
  );
