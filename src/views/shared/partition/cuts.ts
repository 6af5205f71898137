/** Determines cut links and the groups they separate. */
import { groupsOf } from '../../../engine/groups.ts';
import { isCut, type NodeId, type World } from '../../../engine/world.ts';

/** Groups of ring nodes that cannot reach each other in either direction. */
export function groupsOfRing(world: World, ring: readonly NodeId[]): readonly (readonly NodeId[])[] {
  return groupsOf(ring, (a, b) => cutBetween(world, a, b) !== 'both');
}

/** The cut directions. `there` is from `a` to `b`. */
export function cutBetween(world: World, a: NodeId, b: NodeId): 'none' | 'there' | 'back' | 'both' {
  const [there, back] = [isCut(world, a, b), isCut(world, b, a)];
  if (there && back) return 'both';
  return there ? 'there' : back ? 'back' : 'none';
}
