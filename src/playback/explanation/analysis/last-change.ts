/** Finds when a node came to be as it is. */
import { indexOf, type Node, type NodeId, type World } from '../../../engine/world.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';

/** Beyond this many moments, the search goes back in strides, which keeps it fast in a long run. */
const [RECENT, STRIDE] = [2000, 200];

/** The moment since which `holds` has been true of a node without interruption, as of moment `index`. */
export function lastChange(
  { moments }: Branch,
  index: number,
  id: NodeId,
  holds: (node: Node, world: World) => boolean,
): Moment {
  const i = indexOf(moments[0]!.world.setup.cluster, id);
  const holdsAt = ({ world }: Moment): boolean => holds(world.nodes[i]!, world);
  let at = index;
  for (; at > 0 && moments[at]!.action!.kind !== 'again'; at--) {
    if (index - at === RECENT) while (at > STRIDE && holdsAt(moments[at - STRIDE]!)) at -= STRIDE;
    const { world } = moments[at - 1]!;
    const [was, is] = [world.nodes[i]!, moments[at]!.world.nodes[i]!];
    if ((was.state !== is.state || was.up !== is.up) && !holds(was, world)) break;
  }
  return moments[at]!;
}
