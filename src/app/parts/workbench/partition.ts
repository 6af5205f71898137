/** Finds and creates network partitions. */
import { type Action, partitionLinks } from '../../../engine/action.ts';
import { groupsOf } from '../../../engine/groups.ts';
import { isCut, type NodeId, type World } from '../../../engine/world.ts';

/** The connected components of the links that work in both directions. */
export function partsOf(world: World): readonly (readonly NodeId[])[] {
  return groupsOf(world.setup.cluster.ids, (a, b) => !isCut(world, a, b) && !isCut(world, b, a));
}

/** Cuts every link between the groups; nodes in none of them stay with the first. */
export function partitionAction(world: World, groups: readonly (readonly NodeId[])[]): Action {
  const placed = new Set(groups.flat());
  const rest = world.setup.cluster.ids.filter((id) => !placed.has(id));
  return { kind: 'cut', links: partitionLinks([[...(groups[0] ?? []), ...rest], ...groups.slice(1)]) };
}
