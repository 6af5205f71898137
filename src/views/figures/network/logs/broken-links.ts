/** Chooses the links that are drawn beside the logs. */
import type { NodeId, World } from '../../../../engine/world.ts';
import { type LinkState, linkStateOf } from '../link-state.ts';
import type { LogsLayout } from './layout.ts';

/** The links that are cut or slow, unless a partition line says so, and those that all the nodes in `open` share. If that is empty, it stands for the servers' links. */
export function linksOf(
  world: World,
  { ring, groups, clients }: LogsLayout,
  open?: readonly NodeId[],
): readonly LinkState[] {
  if (!open && !world.network.slow && world.cuts.every((bits) => bits === 0)) return [];
  const sideOf = (id: NodeId): number => groups.findIndex((group) => group.includes(id));
  const ends = [...clients, ...ring.map((id) => [id, [sideOf(id)]] as const)];
  return ends.flatMap(([from, reached], i) =>
    ring.slice(Math.max(0, i + 1 - clients.length)).flatMap((to) => {
      const link = linkStateOf(world, from, to);
      const isTorn = reached.length <= 1 && !reached.includes(sideOf(to));
      const isOpen = open?.length
        ? open.every((id) => id === from || id === to)
        : open && ring.includes(from);
      return !isTorn && (isOpen || link.isSlow || link.cut !== 'none') ? link : [];
    }),
  );
}
