/** Chooses the links that are drawn beside the logs. */
import { type NodeId, slownessOf, type World } from '../../../../engine/world.ts';
import { cutBetween } from '../../../shared/partition/cuts.ts';
import type { LogsLayout } from './layout.ts';

export interface ArcLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut: ReturnType<typeof cutBetween>;
  readonly isSlow: boolean;
}

/** The links that are cut or slow, unless a partition line says so, and those that all the nodes in `open` share. If that is empty, it stands for the servers' links. */
export function linksOf(
  world: World,
  { ring, groups, clients }: LogsLayout,
  open?: readonly NodeId[],
): readonly ArcLink[] {
  if (!open && !world.network.slow && world.cuts.every((bits) => bits === 0)) return [];
  const sideOf = (id: NodeId): number => groups.findIndex((group) => group.includes(id));
  const ends = [...clients, ...ring.map((id) => [id, [sideOf(id)]] as const)];
  return ends.flatMap(([from, reached], i) =>
    ring.slice(Math.max(0, i + 1 - clients.length)).flatMap((to) => {
      const cut = cutBetween(world, from, to);
      const isSlow = slownessOf(world, from, to) + slownessOf(world, to, from) > 0;
      const isTorn = reached.length <= 1 && !reached.includes(sideOf(to));
      const isOpen = open?.length
        ? open.every((id) => id === from || id === to)
        : open && ring.includes(from);
      return !isTorn && (isOpen || isSlow || cut !== 'none') ? { from, to, cut, isSlow } : [];
    }),
  );
}
