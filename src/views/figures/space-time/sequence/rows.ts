/** The order of the lifelines, and which of them a partition separates. */
import { groupsOf } from '../../../../engine/groups.ts';
import type { ViewModel } from '../../../../engine/view-model.ts';
import type { World } from '../../../../engine/world.ts';

/** The indexes of the nodes from the top. Clients come first, as in the papers. */
export function rowOrder(world: World, viewModel: ViewModel): readonly number[] {
  const { ids, kinds, index } = world.setup.cluster;
  const given = (viewModel.rows?.(world) ?? []).flat().flatMap((id) => index.get(id) ?? []);
  const rest = [...ids.keys()].filter((node) => !given.includes(node));
  const isClient = (node: number): boolean => kinds[node] === 'client';
  return [...rest.filter(isClient), ...given, ...rest.filter((node) => !isClient(node))];
}

/** The groups of nodes that cannot reach the largest group. A client that reaches two groups does not join them. */
export function cutOffGroups({ cuts, setup }: World): readonly (readonly number[])[] {
  const { kinds } = setup.cluster;
  const areLinked = (a: number, b: number): boolean => !(cuts[a]! & (1 << b) && cuts[b]! & (1 << a));
  const all = [...kinds.keys()];
  const servers = all.filter((node) => kinds[node] !== 'client');
  const groups = groupsOf(servers, areLinked).toSorted((a, b) => b.length - a.length);
  const sides = [...groups.map((group) => [...group]), []];
  for (const client of all.filter((node) => kinds[node] === 'client'))
    sides.at(groups.findIndex((group) => group.some((node) => areLinked(client, node))))!.push(client);
  return sides.slice(1).filter(({ length }) => length > 0);
}

/** The cut links that lie within one side of the partition. Each starts at a node that cannot send on it. */
export function cutLinks(
  { cuts }: World,
  groups: readonly (readonly number[])[],
): readonly (readonly [number, number])[] {
  const isCut = (a: number, b: number): boolean => (cuts[a]! & (1 << b)) !== 0;
  const sideOf = (node: number): number => groups.findIndex((group) => group.includes(node));
  const all = [...cuts.keys()];
  return all.flatMap((a) =>
    all
      .filter((b) => isCut(a, b) && (a < b || !isCut(b, a)) && sideOf(a) === sideOf(b))
      .map((b) => [a, b] as const),
  );
}
