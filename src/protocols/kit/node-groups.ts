/** Finds the nodes that a lesson's claim or action names. */
import { listInWords } from '../../engine/words.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';

/** The nodes that a phrase can be about, such as the servers. Naming any other node throws. */
export interface NodeGroup<N extends Node = Node> {
  readonly at: (world: World, id: NodeId) => N;
  /** Also throws if the node is down. */
  readonly running: (world: World, id: NodeId) => N;
  /** Resolves `{nodes}`: a list, the whole group, or those of it that are running. */
  readonly named: (world: World, nodes: unknown) => readonly N[];
}

/** `noun` names the group in errors: `servers`. */
export function nodeGroup<N extends Node>(
  noun: string,
  idsIn: (world: World) => readonly NodeId[],
): NodeGroup<N> {
  function at(world: World, id: NodeId): N {
    const ids = idsIn(world);
    if (!ids.includes(id))
      throw new Error(`${id} is not one of the ${noun} (${listInWords(ids) || 'there are none'})`);
    return nodeOf(world, id) as N;
  }
  return {
    at,
    running(world, id) {
      const node = at(world, id);
      if (!node.up) throw new Error(`${id} is down: restart it first`);
      return node;
    },
    named(world, nodes) {
      const ids = nodes === 'all' || nodes === 'live' ? idsIn(world) : (nodes as readonly NodeId[]);
      return ids.map((id) => at(world, id)).filter(({ up }) => up || nodes !== 'live');
    },
  };
}

export const ofKind = <N extends Node>(kind: string): NodeGroup<N> =>
  nodeGroup(`${kind}s`, ({ setup }) => setup.cluster.byKind.get(kind) ?? []);

export const allNodes: NodeGroup = nodeGroup('nodes', ({ setup }) => setup.cluster.ids);
