/** Draws a network partition as a ragged line. */
import type { NodeId } from '../../../engine/world.ts';
import {
  between,
  centroid,
  circlePoints,
  convexHull,
  direction,
  type Disc,
  distance,
  distanceToSegment,
  moved,
  pathThrough,
  type Point,
  sideOf,
  smoothed,
} from '../drawing/geometry.ts';
import { clamp } from '../../ui/clamp.ts';
import { lengthOf, poseAt } from '../drawing/path.ts';
import { crosses } from '../arrows/on-path.ts';
import type { Footprint } from '../arrows/placement.ts';
import type { Size } from '../drawing/size.ts';

/** What a partition line needs to know of a figure. */
export interface PartitionedFigure extends Size {
  readonly places: ReadonlyMap<NodeId, Disc & { readonly card?: Size; readonly holdings?: Footprint }>;
  /** The nodes that a line may separate, in order around the center. */
  readonly ring: readonly NodeId[];
  readonly center: Point;
  readonly small?: boolean;
  /** Nodes that stand in rows have their own lines. So has a ring that is folded into rows. */
  readonly rows?: { readonly dividers: Dividers };
  readonly dividers?: Dividers;
}

/** The lines that separate groups, or the groups to outline as islands. */
type Dividers = (groups: readonly (readonly NodeId[])[]) => {
  readonly lines: readonly (readonly Point[])[];
  readonly islands: readonly (readonly NodeId[])[];
};

/** A partition line as SVG paths: the hole, the white fiber along its edges, and its middle line. */
export interface PartitionLine {
  readonly key: string;
  readonly hole: string;
  readonly fiber: string;
  readonly middle: readonly Point[];
}

/** Half the width of the gap, in px. */
const HALF = 6;
const STEP = 5;
/** The share of that width which fits between the cards of a small figure. */
const NARROW = 0.45;
/** The share with which a line still turns around the corners of a log. */
const ISLAND = 0.65;
/** How far the ragged edges reach from the middle, in px, and the least share of that to which they are squeezed. */
const [REACH, THINNEST] = [15, 0.3];
/** A line is drawn this far inside the figure, in px, and tapers over this many of its points. */
const [INSET, TAPER] = [7, 9];
/** How far the middle of a partition line extends beyond the figure, in px. */
export const OVERSHOOT = 24;

/** A number in [-1, 1] that depends on the seed only (xorshift on an FNV-like hash): the same partition line every time. */
export function jitter(seed: string, i: number): number {
  let hash = 2166136261 ^ Math.imul(i + 1, 0x9e3779b1);
  for (let k = 0; k < seed.length; k++) hash = Math.imul(hash ^ seed.charCodeAt(k), 16777619);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x85ebca6b);
  hash ^= hash >>> 13;
  return (hash >>> 0) / 2 ** 31 - 1;
}

/** Noise for an edge: a slow wave plus fine jitter. */
function wander(seed: string, i: number): number {
  const [k, t] = [Math.floor(i / 4), (i % 4) / 4];
  const swing = jitter(seed, k) * (1 - t) + jitter(seed, k + 1) * t;
  return swing * 4.5 + jitter(`${seed}.`, i) * 1.3;
}

/** Draws the edges of a curve. `shares` has the share of the usual width at each point, and nothing is drawn where that is negative. */
function torn(
  middle: readonly Point[],
  seed: string,
  closed: boolean,
  shares: readonly number[],
): PartitionLine {
  const edge = (name: string, side: number, width: number, wild: number): Point[] =>
    middle.flatMap((p, i) => {
      if (shares[i]! < 0) return [];
      const before = middle[i - 1] ?? (closed ? middle[middle.length - 1] : undefined) ?? p;
      const after = middle[i + 1] ?? (closed ? middle[0] : undefined) ?? p;
      const way = direction(before, after);
      const off = side * (width + wild * Math.abs(jitter(seed + name, i)));
      // The two ends of a ring must meet.
      const swing = closed ? Math.min(1, i / 4, (middle.length - i) / 4) : 1;
      return moved(p, { x: -way.y, y: way.x }, shares[i]! * (off + swing * wander(seed, i)));
    });
  const hole = [edge('l', 1, HALF, 1.2), edge('r', -1, HALF, 1.2)] as const;
  // Real torn paper shows more of its core on one edge.
  const fiber = [edge('L', 1, HALF + 3.5, 3), edge('R', -1, HALF + 1.2, 1.2)] as const;
  const band = ([a, b]: readonly [readonly Point[], readonly Point[]]) =>
    closed ? pathThrough(a, true) + pathThrough(b, true) : pathThrough([...a, ...[...b].reverse()], true);
  const round = closed ? [...middle, ...middle.slice(0, 1)] : middle;
  return { key: seed, hole: band(hole), fiber: band(fiber), middle: round };
}

/** Builds a partition line along these points, at this share of the usual width. */
export function partitionLineAlong(
  line: readonly Point[],
  seed: string,
  closed = false,
  share = 1,
): PartitionLine {
  const middle = smoothed(line, STEP, closed);
  return torn(
    middle,
    seed,
    closed,
    middle.map(() => share),
  );
}

/** The same in a figure. It narrows between nodes that are close, and comes to a point before it would leave the figure. */
export function partitionLineIn(
  { width, height, places }: Size & Partial<Pick<PartitionedFigure, 'places'>>,
  line: readonly Point[],
  seed: string,
  closed = false,
  share = 1,
): PartitionLine {
  const middle = smoothed(line, STEP, closed);
  const toEdge = ({ x, y }: Point): number => Math.min(x, y, width - x, height - y);
  const toNodes = (p: Point): readonly number[] =>
    [...(places?.values() ?? [])].map(({ at, radius, card }) =>
      card
        ? Math.max(Math.abs(p.x - at.x) - card.width / 2, Math.abs(p.y - at.y) - card.height / 2)
        : distance(p, at) - radius,
    );
  const isInside = middle.map((p) => closed || toEdge(p) >= INSET);
  // An end that is inside, such as where three lines meet, keeps its width.
  const first = isInside[0] ? -Infinity : isInside.indexOf(true);
  const last = isInside.at(-1) ? Infinity : isInside.lastIndexOf(true);
  const shares = middle.map((p, i) => {
    const room = Math.min(...toNodes(p), closed ? toEdge(p) : Infinity);
    return Math.min(clamp(room / REACH, THINNEST, share), (i - first) / TAPER, (last - i) / TAPER);
  });
  return torn(middle, seed, closed, shares);
}

/** Adds points along a line. A curve through its corners alone would swing out before each, and into a card. */
const subdivided = (line: readonly Point[]): readonly Point[] =>
  line.flatMap((to, i) => {
    const from = line[i - 1] ?? to;
    const count = Math.max(1, Math.round(distance(from, to) / (6 * STEP)));
    return Array.from({ length: count }, (_, j) => between(from, to, (j + 1) / count));
  });

/** Extends a ray to just beyond the figure's edge. */
function toTheEdge(from: Point, through: Point, width: number, height: number): Point {
  const way = direction(from, through);
  let p = through;
  while (p.x > -OVERSHOOT && p.x < width + OVERSHOOT && p.y > -OVERSHOOT && p.y < height + OVERSHOOT)
    p = moved(p, way, 8);
  return p;
}

/** Whether two points are on different sides of a line that runs from edge to edge. A corner that lies between them counts once. */
const areApart = (a: Point, b: Point, line: readonly Point[]): boolean =>
  line.slice(1).filter((q, i) => {
    const p = line[i]!;
    return sideOf(p, a, b) > 0 !== sideOf(q, a, b) > 0 && sideOf(a, p, q) > 0 !== sideOf(b, p, q) > 0;
  }).length %
    2 ===
  1;

/** A box with the room that a line beside it needs. */
const withMargin = (box: Footprint): Footprint => ({
  ...box,
  width: box.width + 4 * HALF,
  height: box.height + 4 * HALF,
});

/** The angles by which a line may turn outside the ring to pass a client, in radians and in order of preference. */
const BENDS = [0, 0.3, -0.3, 0.45, -0.45, 0.6, -0.6, 0.9, -0.9, 1.2, -1.2];

/**
 * Separates groups of ring nodes: contiguous groups by a line, and interleaved ones as islands. `misplacedBy` counts the
 * clients that a line would leave on the wrong side.
 */
export function partitionLinesBetween(
  groups: readonly (readonly NodeId[])[],
  layout: PartitionedFigure,
  misplacedBy: (line: readonly Point[]) => number,
): readonly PartitionLine[] {
  const { ring, places, width, height } = layout;
  if (groups.length < 2) return [];
  const seed = groups.map((group) => group.join('')).join('|');
  const dividers = layout.rows?.dividers ?? layout.dividers;
  if (dividers) {
    const { lines, islands } = dividers(groups);
    return [
      ...lines.map((line, i) =>
        partitionLineIn(layout, subdivided(line), `${seed}${i}`, false, layout.small ? NARROW : 1),
      ),
      ...islands.map((group) => island(group, layout)),
    ];
  }
  const at = (id: NodeId): Point => places.get(id)?.at ?? layout.center;
  const groupOf = (id: NodeId) => groups.findIndex((group) => group.includes(id));
  const borders = ring.flatMap((id, i) => {
    const next = ring[(i + 1) % ring.length] ?? id;
    return groupOf(id) === groupOf(next) ? [] : [between(at(id), at(next), 0.5)];
  });
  const [first, second] = groups.map((group) => centroid(group.map(at)));
  const [one, two] = borders;
  if (groups.length === 2 && first && second && one && two && borders.length === 2) {
    if (distance(one, two) < 1) {
      const way = direction(first, second);
      const across = { x: -way.y, y: way.x };
      const ends = [moved(one, across, -1), moved(one, across, 1)] as const;
      return [
        partitionLineIn(
          layout,
          ends.map((end) => toTheEdge(one, end, width, height)),
          seed,
        ),
      ];
    }
    const middle = between(first, second, 0.5);
    const ends = (border: Point): readonly Point[] =>
      BENDS.map((bend) => {
        const angle = Math.atan2(border.y - middle.y, border.x - middle.x) + bend;
        return toTheEdge(
          moved(border, { x: Math.cos(angle), y: Math.sin(angle) }, -1),
          border,
          width,
          height,
        );
      });
    const logs = [...places.values()].flatMap(({ holdings }) => (holdings ? withMargin(holdings) : []));
    const faults = (line: readonly Point[]): number =>
      misplacedBy(line) +
      logs.filter((log) => crosses(log, line)).length / (logs.length + 1) +
      2 *
        [...places.values()].filter((place) =>
          line
            .slice(1)
            .some((p, i) => distanceToSegment(place.at, line[i]!, p) < place.radius * 1.3 + 2 * HALF),
        ).length;
    // A bend must not take the line around a server.
    const separates = (line: readonly Point[]): boolean =>
      ring.every((id) => areApart(at(id), at(ring[0]!), line) === (groupOf(id) !== groupOf(ring[0]!)));
    const [best] = ends(one)
      .flatMap((start) => ends(two).map((end) => [start, one, middle, two, end]))
      .filter(separates)
      .map((line) => ({ line, cost: faults(line) }))
      .sort((a, b) => a.cost - b.cost);
    if (best) return [partitionLineIn(layout, best.line, seed)];
  } else if (borders.length === groups.length) {
    return borders.map((border, i) =>
      partitionLineIn(
        layout,
        [layout.center, border, toTheEdge(layout.center, border, width, height)],
        `${seed}${i}`,
      ),
    );
  }
  const largest = groups.reduce((best, group) => (group.length > best.length ? group : best));
  return groups.filter((group) => group !== largest).map((group) => island(group, layout));
}

/** A partition line all around some nodes and their logs. */
export function island(group: readonly NodeId[], layout: PartitionedFigure): PartitionLine {
  const points = group.flatMap((id) => {
    const place = layout.places.get(id);
    if (!place) return [];
    const { at, radius, card, holdings } = place;
    const circle = circlePoints(
      { at, radius: radius + (card || holdings ? 14 : layout.small ? 10 : 26) },
      10,
    );
    const wider = card ? card.width / 2 - radius : 0;
    const corners = [holdings ?? [], card ? { ...at, ...card } : []]
      .flat()
      .flatMap((box) =>
        [-0.5, 0.5].flatMap((i) =>
          [-0.5, 0.5].map((j) => ({ x: box.x + i * box.width, y: box.y + j * box.height })),
        ),
      );
    const content = [
      ...corners,
      ...[-1, 1].map((by) => ({ x: at.x + by * (radius + wider), y: at.y + by * radius })),
    ];
    // The line stays in the figure, unless the node or its log leaves it no room there.
    const within = (p: Point, axis: 'x' | 'y', size: number): number =>
      clamp(
        p[axis],
        Math.min(INSET, ...content.map((one) => one[axis] - HALF)),
        Math.max(size - INSET, ...content.map((one) => one[axis] + HALF)),
      );
    return [
      ...circle.map(({ x, y }) => ({ x: x + Math.sign(Math.round(x - at.x)) * wider, y })),
      ...corners.flatMap((corner) => circlePoints({ at: corner, radius: 2 * HALF }, 8)),
    ].map((p) => ({ x: within(p, 'x', layout.width), y: within(p, 'y', layout.height) }));
  });
  // A curve through corners at uneven distances would make loops.
  const hull = convexHull(points);
  const outline = [...hull, hull[0]!];
  const length = lengthOf(outline);
  const count = Math.ceil(length / (2 * STEP));
  const even = Array.from({ length: count }, (_, i) => poseAt(outline, (i * length) / count).at);
  return partitionLineIn(layout, even, group.join(''), true, ISLAND);
}
