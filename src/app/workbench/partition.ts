/** Creates network partitions. */
import { type Action, partitionLinks } from '../../engine/action.ts';
import type { NodeId, World } from '../../engine/world.ts';

/** Cuts every link between the groups; nodes in none of them stay with the first. */
export function partitionAction(world: World, groups: readonly (readonly NodeId[])[]): Action {
  const placed = new Set(groups.flat());
  const rest = world.setup.cluster.ids.filter((id) => !placed.has(id));
  return { kind: 'cut', links: partitionLinks([[...(groups[0] ?? []), ...rest], ...groups.slice(1)]) };
}
