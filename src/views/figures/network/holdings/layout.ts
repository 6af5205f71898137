/**
 * The ring with room at each server for its log. It tries a few sizes and arrangements, and takes the best in which nothing
 * overlaps. A pure function of the frame, so servers keep their place whatever they hold. Lengths are in px.
 */
import type { Cluster } from '../../../../engine/world.ts';
import { crosses } from '../../../shared/arrows/on-path.ts';
import { type Footprint, place } from '../../../shared/arrows/placement.ts';
import { between, centroid, type Point } from '../../../shared/drawing/geometry.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import { cellHeight } from '../../../shared/value/cell-shape.ts';
import { clamp } from '../../../ui/clamp.ts';
import { HUB_REACH } from '../loop-shape.ts';
import {
  type HoldingsPlace,
  type NetworkLayout,
  type NodePlace,
  nearest,
  ringKind,
  turnsOf,
  WIDE,
} from '../layout.ts';
import { WORDED_RADIUS } from '../node-shape.ts';

/** The line of indexes above the first server's cells, and the line of votes or words below every server's. */
export const [INDEX_LINE, STATUS_LINE] = [14, 20];
/** The height of a row of seals. */
export const SEAL_ROW = 24;
/** A narrower figure has fewer words. */
export const TIGHT = 520;
/** The width of the number of entries that are left out. */
export const OMITTED = 22;
/** Around a node, for its timer's ring. */
const RIM = 9;
/** Above the ring, for a crown. */
const TOP = 29;
const CLIENT_TEXT = { width: 110, height: STATUS_LINE };
/** Outweighs all that makes one arrangement better than another. */
const BLOCKING = 1000;
const [MIN_RADIUS, MIN_GAP] = [22, 26];

interface Arrangement {
  readonly radius: number;
  readonly log: Size;
  /** What the ring leaves free to its left and right, and below it. */
  readonly margin: Point;
  /** Where each client stands, in fractions of the frame. */
  readonly clients: readonly Point[];
  /** Whether the ring leaves the clients a column (`x`) or a row (`y`) of their own. */
  readonly lane: Point;
}

/** In corners, or else along the left or the lower edge. */
function clientArrangements(
  count: number,
  areApart: boolean,
): readonly Pick<Arrangement, 'clients' | 'lane'>[] {
  const shares = Array.from({ length: count }, (_, i) => i / (count - 1 || 1));
  const [left, top, bottom] = [
    shares.map((y) => ({ x: 0, y })),
    ...[0, 1].map((y) => shares.map((x) => ({ x, y }))),
  ];
  const edges = areApart ? [shares.map((y) => ({ x: 1 - y, y }))] : [left, top!, bottom!];
  return [
    ...edges.map((clients) => ({ clients, lane: { x: 0, y: 0 } })),
    { clients: edges[0]!, lane: { x: 1, y: 0 } },
    { clients: edges.at(-1)!, lane: { x: 0, y: 1 } },
  ].slice(0, count > 0 ? undefined : 1);
}

/** The places around a node for a box, the outer side first. */
function sidesOf({ at, radius }: NodePlace, box: Size, frame: Size, center: Point): readonly HoldingsPlace[] {
  const [dx, dy] = [radius + RIM + 2 + box.width / 2, radius + RIM + box.height / 2];
  const outward = at.x < center.x - radius ? -1 : 1;
  const [x, y] = [
    clamp(at.x, box.width / 2 + 2, frame.width - box.width / 2 - 2),
    // Links leave the top node downward, so its box moves up.
    clamp(
      at.y + (Math.abs(at.x - center.x) < 1 && at.y < center.y ? -14 : STATUS_LINE / 2),
      box.height / 2 + 2,
      frame.height - box.height / 2,
    ),
  ];
  const beside = (sign: number): HoldingsPlace => ({
    ...box,
    x: at.x + sign * dx,
    y,
    side: sign < 0 ? 'left' : 'right',
  });
  return [beside(outward), { ...box, x, y: at.y + dy + 1, side: 'below' as const }, beside(-outward)].filter(
    (one) =>
      Math.abs(2 * one.x - frame.width) <= frame.width - box.width && one.y + box.height / 2 <= frame.height,
  );
}

/** Scales values so that they span at most `most` px, in the middle between `from` and `to`. */
function stretched(values: readonly number[], from: number, to: number, most: number): readonly number[] {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const scale = Math.min(to - from, most) / Math.max(1, high - low);
  return values.map((value) => (from + to) / 2 + (value - (low + high) / 2) * scale);
}

function arranged(
  frame: Size,
  servers: number,
  { radius, log, margin, clients, lane }: Arrangement,
  isSmall: boolean,
  isCompact: boolean,
): { readonly places: readonly NodePlace[]; readonly score: number } | undefined {
  const small = Math.max(MIN_RADIUS, Math.round(0.8 * radius));
  const [pad, edge] = [radius + RIM, small + (isSmall ? 6 : 16)];
  // Marks and tags are smaller in a compact figure.
  const air = isCompact ? 0 : 6;
  const [left, right] = [pad + margin.x + lane.x * 2 * edge, frame.width - pad - margin.x];
  const [top, bottom] = [
    radius + TOP + air,
    frame.height - pad - Math.max(air, margin.y) - lane.y * 2 * edge,
  ];
  if (right <= left || bottom <= top) return undefined;
  // A ring that is much higher than wide, or the reverse, no longer looks like one.
  const turns = turnsOf(servers);
  const xs = stretched(turns.map(Math.cos), left, right, 3 * (bottom - top));
  const ys = stretched(turns.map(Math.sin), top, bottom, 1.1 * (right - left));
  const ring = xs.map((x, i) => ({ x, y: ys[i]! }));
  const nodes = [
    ...ring.map((at): NodePlace => ({ at, radius, caption: 'none' })),
    ...clients.map(({ x, y }): NodePlace => ({
      at: {
        x: edge + x * (frame.width - 2 * edge),
        y: TOP + small + y * (frame.height - TOP - small - edge),
      },
      radius: small,
      caption: 'none',
    })),
  ];
  const gap = nearest(nodes);
  if (gap < MIN_GAP) return undefined;
  const taken = nodes.flatMap(({ at, radius: r }, i): Footprint[] => [
    { ...at, width: 2 * r + RIM, height: 2 * r + RIM },
    ...(i < servers ? [{ x: at.x, y: at.y - r - 17, width: 40, height: 24 }] : []),
  ]);
  const links = ring.flatMap((a, i) => nodes.slice(i + 1).map(({ at }) => [a, at]));
  const center = centroid(ring);
  // A quorum's lines meet near the center, and a log stands in the way of another server's only if it has no other place.
  const hubs = ring.map((at) => between(center, at, HUB_REACH));
  const blocks = (box: Footprint, own: Point): boolean =>
    ring.some((at) => at !== own && hubs.some((hub) => crosses(box, [at, hub])));
  const penalty = (box: Footprint): number =>
    links.reduce((sum, link) => sum + (!crosses(box, link) ? 0 : ring.includes(link[1]!) ? 6 : 1), 0);
  let score =
    11 * Math.sqrt(Math.min(gap, 160)) +
    46 * Math.log(log.width) +
    2.5 * radius +
    (radius < WORDED_RADIUS ? 0 : 12);
  const places: NodePlace[] = [];
  for (const [i, node] of nodes.entries()) {
    const box = i >= servers ? CLIENT_TEXT : { ...log, height: log.height + (i === 0 ? INDEX_LINE : 0) };
    const candidates = sidesOf(node, box, frame, center).map((side, rank) => ({
      ...side,
      cost: 2 * rank,
    }));
    const cost = (one: Footprint): number => penalty(one) + (blocks(one, node.at) ? BLOCKING : 0);
    const holdings =
      i >= servers && isSmall ? undefined : place({ frame, taken }, [{ candidates, penalty: cost }]);
    if (i < servers) {
      if (!holdings) return undefined;
      score -= cost(holdings) + holdings.cost;
    }
    places.push({ ...node, ...(holdings && { holdings }) });
  }
  return { places, score };
}

/** Undefined if the frame is too small. With `areClientsApart`, two clients get opposite corners. `below` is the room under the cells. */
export function layoutWithLogs(
  width: number,
  height: number,
  cluster: Cluster,
  isCompact = false,
  areClientsApart = false,
  below = STATUS_LINE,
): NetworkLayout | undefined {
  const ring = cluster.byKind.get(ringKind(cluster)) ?? [];
  const aside = cluster.ids.filter((id) => !ring.includes(id));
  const tight = isCompact || width < TIGHT;
  const cellSize = width >= 720 && height >= 340 && ring.length <= 7 ? 17 : 13;
  const largest = clamp(Math.min(height / (isCompact ? 7 : 11), width / 12), MIN_RADIUS, isCompact ? 34 : 46);
  let best: ReturnType<typeof arranged>;
  for (const radius of new Set(
    [largest, Math.max(WORDED_RADIUS, 0.8 * largest), Math.max(MIN_RADIUS, 0.65 * largest)].map(Math.round),
  ))
    for (const columns of [3, 2, 1.2, 0.9]) {
      const log = {
        width: Math.ceil(columns * (2.35 * cellSize + 14)) + OMITTED,
        height: cellHeight(cellSize) + below,
      };
      for (const x of [log.width + 8, Math.max(0, log.width / 2 - radius)])
        for (const y of [0, log.height + 2])
          for (const clients of clientArrangements(aside.length, areClientsApart && aside.length === 2)) {
            const found = arranged(
              { width, height },
              ring.length,
              { radius, log, margin: { x, y }, ...clients },
              tight,
              isCompact,
            );
            if (found && (!best || found.score > best.score)) best = found;
          }
    }
  if (!best) return undefined;
  const { places } = best;
  return {
    ...{ width, height, ring, aside, tight, cellSize },
    places: new Map([...ring, ...aside].map((id, i) => [id, places[i]!])),
    captions: new Map(ring.map((id, i) => [id, { at: places[i]!.holdings!, radius: cellSize }])),
    small: isCompact,
    wide: !tight && width >= WIDE,
    center: centroid(places.slice(0, ring.length).map(({ at }) => at)),
  };
}
