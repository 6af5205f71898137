/** Says once what several nodes have in common. */
import type { NodeId } from '../../engine/world.ts';

/** The nodes for each text, in the order of their first ones. */
export function grouped(
  texts: readonly (readonly [node: NodeId, text: string])[],
): readonly (readonly [nodes: readonly NodeId[], text: string])[] {
  const groups = new Map<string, readonly NodeId[]>();
  for (const [node, text] of texts) groups.set(text, [...(groups.get(text) ?? []), node]);
  return [...groups].map(([text, nodes]) => [nodes, text]);
}
