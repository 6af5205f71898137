/** Tells apart the actions that are worded differently. Only cuts and repairs need more than their kind. */
import { type Action, type Link, partitionLinks } from '../../engine/action.ts';
import { groupsOf } from '../../engine/groups.ts';
import { slownessOf, isCut, type NodeId, type World } from '../../engine/world.ts';
import { groupsOfRing } from '../shared/partition/cuts.ts';

type Groups = readonly (readonly NodeId[])[];

export type ClassifiedAction =
  | Exclude<Action, { readonly kind: 'cut' | 'heal' }>
  | { readonly kind: 'isolation' | 'reconnection'; readonly node: NodeId; readonly links: readonly Link[] }
  /** Every link between the `sides`, smallest first, and no other. A node may be on none of them. */
  | { readonly kind: 'split'; readonly sides: Groups; readonly links: readonly Link[] }
  | { readonly kind: 'link cut' | 'partial repair'; readonly links: readonly Link[] }
  /** A node that reached nobody gets the links to one side of a partition. */
  | {
      readonly kind: 'joining';
      readonly node: NodeId;
      readonly side: readonly NodeId[];
      readonly links: readonly Link[];
    }
  | { readonly kind: 'full repair' };

/** `before` is the world in which the action is taken. */
export function classifyAction(action: Action, before: World): ClassifiedAction {
  if (action.kind !== 'cut' && action.kind !== 'heal') return action;
  const { links } = action;
  if (!links) return { kind: 'full repair' };
  const { ids } = before.setup.cluster;
  const has = (a: NodeId, b: NodeId): boolean => links.some(([from, to]) => from === a && to === b);
  const ends = ids.filter((id) => links.some((link) => link.includes(id)));
  const sides = groupsOf(ends, (a, b) => !has(a, b) || !has(b, a)).toSorted((a, b) => a.length - b.length);
  const isSplit = ends.length > 2 && partitionLinks(sides).length === links.length;
  if (isSplit && sides.length === 2 && sides[1]!.length === ids.length - 1)
    return { kind: action.kind === 'cut' ? 'isolation' : 'reconnection', node: sides[0]![0]!, links };
  if (action.kind === 'cut') return isSplit ? { kind: 'split', sides, links } : { kind: 'link cut', links };
  const staysFaulty = (a: NodeId, b: NodeId): boolean =>
    !has(a, b) && (isCut(before, a, b) || slownessOf(before, a, b) > 0);
  if (!ids.some((a) => ids.some((b) => staysFaulty(a, b)))) return { kind: 'full repair' };
  // If both ends were alone, the one that moved comes first.
  const node = links[0]?.find(
    (id) =>
      links.length === 2 * (ends.length - 1) &&
      links.every((link) => link.includes(id)) &&
      ids.every((other) => other === id || isCut(before, id, other)),
  );
  return node
    ? { kind: 'joining', node, side: ends.filter((id) => id !== node), links }
    : { kind: 'partial repair', links };
}

/** The mutually unreachable groups among the affected nodes; fewer than two without a partition. */
export function partsOf(world: World): Groups {
  const { ids } = world.setup.cluster;
  const affected = world.nodes.filter(({ id }) =>
    ids.some((other) => isCut(world, id, other) && isCut(world, other, id)),
  );
  // A server that still reaches both sides connects them. A client does not.
  const kinds = affected.map(({ kind }) => kind).filter((kind) => kind !== 'client');
  return groupsOfRing(
    world,
    world.nodes.filter((node) => affected.includes(node) || kinds.includes(node.kind)).map(({ id }) => id),
  );
}
