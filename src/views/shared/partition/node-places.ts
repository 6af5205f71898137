/** Finds the nodes of any figure on the page. */
import type { NodeId } from '../../../engine/world.ts';
import { type Disc, pointIn } from '../drawing/geometry.ts';

/** The `data-node` elements as discs, in the figure's own px. */
export function nodePlacesIn(root: HTMLElement): ReadonlyMap<NodeId, Disc> {
  return new Map(
    [...root.querySelectorAll<HTMLElement>('[data-node]')].map((node) => {
      const { x, y, width, height } = node.getBoundingClientRect();
      const at = pointIn(root, { clientX: x + width / 2, clientY: y + height / 2 });
      return [node.dataset.node!, { at, radius: Math.min(node.offsetWidth, node.offsetHeight) / 2 }];
    }),
  );
}
