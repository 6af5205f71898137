import { type Action, linksBetween } from '../../../engine/action.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { cutBetween } from './cuts.ts';

/** Moves a node to one side of a partition, and cuts it off from everything else. */
export function joinActions(world: World, node: NodeId, side: readonly NodeId[]): readonly Action[] {
  const rest = world.setup.cluster.ids.filter(
    (id) => id !== node && !side.includes(id) && cutBetween(world, node, id) !== 'both',
  );
  const heal: Action = { kind: 'heal', links: linksBetween([node], side) };
  return rest.length > 0 ? [{ kind: 'cut', links: linksBetween([node], rest) }, heal] : [heal];
}
