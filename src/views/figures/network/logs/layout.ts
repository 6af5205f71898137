/** Places each server at the head of its row, and the clients beside the servers that they reach. Lengths are in px. */
import type { NodeId, World } from '../../../../engine/world.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import { cutBetween, groupsOfRing } from '../../../shared/partition/cuts.ts';
import { boundariesOf } from '../../../shared/partition/row-cuts.ts';
import { clamp } from '../../../ui/clamp.ts';
import type { NetworkLayout, NodePlace } from '../layout.ts';
import { type RowHeights, rowHeights } from './row-heights.ts';
import { stacked } from '../../../shared/logs/stack.ts';
import { NARROW, type Widths } from './widths.ts';

type Groups = readonly (readonly NodeId[])[];

/** Who can talk to whom, as plain data. */
export interface RowSides {
  /** The servers. Each side of a partition stands together. */
  readonly groups: Groups;
  /** The nodes without a log, each with the groups that it reaches. */
  readonly clients: readonly (readonly [id: NodeId, groups: readonly number[]])[];
}

export function sidesOf(world: World, servers: readonly NodeId[]): RowSides {
  const isWhole = world.cuts.every((bits) => bits === 0);
  const groups = isWhole
    ? [servers]
    : groupsOfRing(world, servers).map((group) => servers.filter((id) => group.includes(id)));
  const reached = (id: NodeId): readonly number[] =>
    groups.flatMap((group, i) => (group.some((other) => cutBetween(world, id, other) !== 'both') ? i : []));
  const others = world.setup.cluster.ids.filter((id) => !servers.includes(id));
  return { groups, clients: others.map((id) => [id, reached(id)]) };
}

/** `ring` lists the servers from the top. */
export interface LogsLayout extends NetworkLayout, RowSides {
  readonly widths: Widths;
  readonly heights: RowHeights;
  /** The y of each partition line. */
  readonly partitionYs: readonly number[];
}

/** From this height, a row has room for a mark above its server. */
export const CROWNED = 44;

export interface RowRequest {
  readonly sides: RowSides;
  /** The sides of a cut that the reader is invited to make. */
  readonly invited: Groups | undefined;
  /** The ends of the message that is enlarged. */
  readonly exchange: readonly [from: NodeId, to: NodeId] | undefined;
}

/** `size` excludes the lines below the rows. */
export function logsLayout(size: Size, widths: Widths, { sides, invited, exchange }: RowRequest): LogsLayout {
  const { groups, clients } = sides;
  const ring = groups.flat();
  const cuts = boundariesOf(ring, groups);
  const heights = rowHeights(
    size,
    ring.length,
    exchange && [ring.indexOf(exchange[0]), ring.indexOf(exchange[1])],
    [...new Set([...cuts, ...boundariesOf(ring, invited)])],
  );
  const places = new Map<NodeId, NodePlace>(
    heights.rows.map(({ top, height }, i) => {
      const radius = Math.min(
        widths.radius,
        height >= CROWNED ? (height - 12) / 2 : Math.min(16, height / 2 - 0.5),
      );
      // A crown takes its room from above.
      const y = top + height / 2 + (height >= CROWNED ? Math.max(0, radius + 9 - height / 2) : 0);
      return [
        ring[i]!,
        { at: { x: widths.x, y: Math.round(y) }, radius: Math.floor(radius), caption: 'none' },
      ];
    }),
  );

  const tight = size.width < NARROW;
  const share = (size.height - heights.header.top) / clients.length;
  const radius = Math.floor(clamp(share / 2 - 1, 9, tight ? 16 : 22));
  const wanted = clients.map(([id, reached]) => {
    const rows = reached.length === 1 ? groups[reached[0]!]! : ring;
    const peers = clients.filter(([, other]) =>
      reached.length === 1 ? other.join() === reached.join() : other.length !== 1,
    );
    const rank = peers.findIndex(([other]) => other === id);
    const row = rows[Math.round((rows.length - 1) * (peers.length === 1 ? 0.5 : rank / (peers.length - 1)))]!;
    return { id, y: places.get(row)!.at.y, height: Math.min(share, 2 * radius + (tight ? 4 : 22)) };
  });
  for (const { id, y } of stacked(wanted, 2, size.height))
    places.set(id, { at: { x: widths.arcs[0] / 2, y: Math.round(y) }, radius, caption: 'none' });
  return {
    ...size,
    ...sides,
    ...{ places, ring, widths, heights, tight },
    aside: clients.map(([id]) => id),
    partitionYs: cuts.map((boundary) => heights.edges[boundary]!),
    captions: new Map(),
    wide: !tight,
    center: { x: size.width / 2, y: size.height / 2 },
  };
}
