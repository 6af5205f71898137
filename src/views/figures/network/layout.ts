/**
 * The ring layout: the main kind of node on an ellipse, and the others beside it. A pure function of the
 * frame.
 */
import type { Quorum } from '../../../engine/view-model.ts';
import type { Cluster, NodeId } from '../../../engine/world.ts';
import { type Disc, distance, type Point } from '../../shared/drawing/geometry.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { clamp } from '../../ui/clamp.ts';

/** The caption's side. `above-right` keeps the inside of the ring free. */
export type CaptionSide = 'below' | 'left' | 'right' | 'above-right' | 'none';

/** A node's center, radius and caption side, in CSS px. */
export interface NodePlace {
  readonly at: Point;
  readonly radius: number;
  readonly caption: CaptionSide;
  /** Set for a card, whose radius is half its height. A brief card abbreviates its lines. */
  readonly card?: { readonly width: number; readonly height: number; readonly isBrief?: boolean };
  /** Overrides the caption width. */
  readonly room?: number;
  /** The room for what the node holds, which takes the place of its caption. */
  readonly holdings?: HoldingsPlace;
}

export interface HoldingsPlace extends Point, Size {
  readonly side: 'left' | 'right' | 'below';
}

/** A row from the left; `cards` if its nodes are drawn as cards. */
export interface RowOfNodes {
  readonly ids: readonly NodeId[];
  readonly cards: boolean;
}

/** A quorum outline within a row, with its label's position and text anchor. */
export interface LoopInRow {
  readonly path: string;
  readonly corners: readonly Point[];
  readonly wordsAt: Point;
  readonly written: 'start' | 'end';
}

/** Row-specific geometry. It is part of the layout so that ring figures need not load it. */
export interface InRows {
  areNeighbors(a: NodeId, b: NodeId): boolean;
  /** The link between nodes of adjacent rows. */
  path(from: NodeId, to: NodeId): readonly Point[];
  /** The lines that separate groups, or the groups to outline as islands. */
  dividers(groups: readonly (readonly NodeId[])[]): {
    readonly lines: readonly (readonly Point[])[];
    readonly islands: readonly (readonly NodeId[])[];
  };
  /** The loop of each quorum; undefined for those whose members are not all in one row. */
  loops(quorums: readonly Quorum[]): readonly (LoopInRow | undefined)[];
}

/** The layout of the network figure. */
export interface NetworkLayout {
  readonly width: number;
  readonly height: number;
  readonly places: ReadonlyMap<NodeId, NodePlace>;
  /** Nodes on the ring, in order round it. */
  readonly ring: readonly NodeId[];
  /** The other nodes: clients and the like. */
  readonly aside: readonly NodeId[];
  /** Set for a row layout, in which `ring` lists every node. */
  readonly rows?: InRows;
  /** Set if the ring is folded into two rows of cards, between which partition lines then run. */
  readonly dividers?: InRows['dividers'];
  /** Caption areas, which other nodes' messages avoid. */
  readonly captions: ReadonlyMap<NodeId, Disc>;
  /** No room for badges. */
  readonly tight: boolean;
  /** No room above the nodes, so role marks go beside them. */
  readonly low?: boolean;
  /** No room for captions or quorum labels. The page shows that text instead. */
  readonly small?: boolean;
  /** Room for captions beside the ring. */
  readonly wide: boolean;
  readonly center: Point;
  /** The font size of a cell, if the servers have their logs beside them. */
  readonly cellSize?: number;
  /** How many certificates fit below a log. Without it, there is no room for seals. */
  readonly sealRows?: number;
  /** A partition's line may pass behind the seals, which is plainer than a broken mark on every link. A lesson needs them readable. */
  readonly isTornBehindSeals?: boolean;
}

/** What the ring must leave free, in px. */
interface Margins {
  readonly left: number;
  readonly bottom: number;
}

const CROWN = 34;
const CAPTION_WIDTH = 116;
/** The caption width in narrow figures. */
const SHORT_CAPTION_WIDTH = 84;
/** The space before and after a caption beside a node. */
const CAPTION_GAP = 20;
const CAPTION_HEIGHT = 68;
/** Without its badge. */
const TIGHT_CAPTION_HEIGHT = 50;
/** From this width on there is room for captions beside the ring. */
export const WIDE = 640;
/** Below this height, captions move beside the nodes if the next width allows it. */
const LOW = 400;
const HALF_WIDE = 520;
/** Below this width, clients go under the ring or in its corners instead of to its left. */
const NARROW = 520;

function plateRadius(width: number, height: number, n: number): number {
  const crowd = n <= 5 ? 1 : Math.sqrt(5 / n);
  return Math.round(clamp(Math.min(height / 9.2, width / 11.4) * crowd, 22, 58));
}

/** `n` places on an ellipse that fits the frame, the first at the top, clockwise. */
export function ringLayout(
  width: number,
  height: number,
  n: number,
  margins: Margins = { left: 0, bottom: 0 },
): { readonly places: readonly NodePlace[]; readonly center: Point } {
  const w = width - margins.left;
  const h = height - margins.bottom;
  const radius = plateRadius(w, h, n);
  const turns = turnsOf(n);
  const lowest = n === 1 ? 0 : Math.max(...turns.map(Math.sin));
  const highest = n === 1 ? 0 : -Math.min(...turns.map(Math.sin));
  const widest = n === 1 ? 1 : Math.max(...turns.map(Math.cos));
  const wide = w >= WIDE || (w >= HALF_WIDE && h < LOW);

  const sidePad =
    radius +
    (wide
      ? (w >= WIDE ? CAPTION_WIDTH : SHORT_CAPTION_WIDTH) + 24
      : Math.max(16, SHORT_CAPTION_WIDTH / 2 - radius + 6));
  const top = radius + CROWN;
  // In a wide, low figure, captions go beside the nodes to leave the height to the ring.
  const low = wide && h < LOW;
  const bottom = h - radius - (low ? 14 : width < NARROW ? TIGHT_CAPTION_HEIGHT : CAPTION_HEIGHT);
  let ry = n <= 2 ? 0 : (bottom - top) / (highest + lowest);
  const rx = Math.min((w - 2 * sidePad) / 2 / widest, n <= 2 ? w * 0.3 : ry * 2.25);
  ry = Math.min(ry, rx * 1.2);
  const center = {
    x: margins.left + w / 2,
    y: n <= 2 ? (top + bottom) / 2 : (top + bottom) / 2 + (ry * (highest - lowest)) / 2,
  };
  const places = turns.map((turn): NodePlace => {
    const at = n === 1 ? center : { x: center.x + rx * Math.cos(turn), y: center.y + ry * Math.sin(turn) };
    const caption = captionSide(turn, n, wide, low);
    // Wrap captions near an edge or the clients.
    const beside = Math.min(at.x - margins.left, width - at.x) - radius - CAPTION_GAP;
    const room = caption === 'below' ? 2 * Math.min(at.x, width - at.x) - 4 : beside;
    return { at, radius, caption, ...((caption === 'below' || beside < CAPTION_WIDTH) && { room }) };
  });
  return { places: withoutHidden(withRoom(places)), center };
}

/** Removes captions that another node or its crown would cover. */
function withoutHidden(places: readonly NodePlace[]): readonly NodePlace[] {
  const discs = places.flatMap(({ at, radius }): readonly Disc[] => [
    { at, radius },
    { at: { x: at.x, y: at.y - radius - 12 }, radius: 12 },
  ]);
  const hides = ({ at, radius }: Disc, of: NodePlace): boolean => {
    const beside = Math.max(0, Math.abs(at.x - of.at.x) - SHORT_CAPTION_WIDTH / 2);
    const below = Math.max(0, Math.abs(at.y - of.at.y - of.radius - 22) - 7);
    return Math.hypot(beside, below) < radius;
  };
  return places.map((place) =>
    place.caption === 'below' && discs.some((disc) => hides(disc, place))
      ? { ...place, caption: 'none' }
      : place,
  );
}

function captionSide(turn: number, n: number, wide: boolean, low: boolean): CaptionSide {
  if (low && n > 2 && Math.sin(turn) > -0.9) return Math.cos(turn) > -0.01 ? 'right' : 'left';
  if (n <= 2 || Math.sin(turn) > 0.35) return 'below';
  if (Math.sin(turn) < -0.9) return 'above-right';
  if (!wide) return 'below';
  return Math.cos(turn) > 0 ? 'right' : 'left';
}

/** Shrinks nodes to leave room for messages between neighbors. */
function withRoom(places: readonly NodePlace[]): readonly NodePlace[] {
  const gap = Math.min(
    ...places.map((p, i) => (i === 0 ? Infinity : distance(p.at, places[i - 1]?.at ?? p.at))),
  );
  return places.map((p) => ({ ...p, radius: Math.max(22, Math.min(p.radius, Math.floor((gap - 40) / 2))) }));
}

/** The smallest gap between two nodes, in px. */
export const nearest = (places: readonly NodePlace[]): number =>
  Math.min(
    ...places.flatMap((a, i) => places.slice(i + 1).map((b) => distance(a.at, b.at) - a.radius - b.radius)),
  );

/** The angles of `n` nodes on a ring, the first at the top, clockwise. Two stand side by side. */
export const turnsOf = (n: number): readonly number[] =>
  Array.from({ length: n }, (_, i) => (n === 2 ? Math.PI * (1 - i) : (i / n) * 2 * Math.PI - Math.PI / 2));

/** The kind placed on the ring: a cluster of servers, or else the first kind with the most nodes. */
export function ringKind(cluster: Cluster): string {
  if (cluster.byKind.get('server')?.[2]) return 'server';
  let best = '';
  let most = 0;
  for (const [kind, ids] of cluster.byKind) {
    if (ids.length > most) [best, most] = [kind, ids.length];
  }
  return best;
}

/** The size of a card on the ring, limited by the figure's width. */
const cardOn = ({ at, radius }: NodePlace, figure: number): Size => ({
  width: Math.min(Math.max(radius < 34 ? 76 : 108, radius * 2), 2 * (Math.min(at.x, figure - at.x) - 4)),
  height: Math.max(68, Math.min(radius * 2, 86)),
});

/** The room between a card and the figure's edge, which its highlight takes. */
const CARD_MARGIN = 9;

function asCard(place: NodePlace, figure: number): NodePlace {
  const card = cardOn(place, figure);
  const inset = card.width / 2 + CARD_MARGIN;
  return { ...place, card, at: { ...place.at, x: clamp(place.at.x, inset, figure - inset) } };
}

/** Lays out all nodes in a frame of `width` × `height` px. With `areClientsApart`, two clients get opposite corners. */
export function networkLayout(
  width: number,
  height: number,
  cluster: Cluster,
  cards: readonly NodeId[] = [],
  areClientsApart = false,
): NetworkLayout {
  const kind = ringKind(cluster);
  const ring = cluster.byKind.get(kind) ?? [];
  const aside = cluster.ids.filter((id) => !ring.includes(id));
  const narrow = width < NARROW;
  const columns = aside.length > 5 && !narrow ? 2 : 1;
  const rows = Math.ceil(aside.length / columns);
  const left = aside.length > 0 && !narrow ? clamp(width * 0.11, 84, 128) * columns : 0;
  // A ring of more than three nodes leaves the lower corners free.
  const inCorners = narrow && aside.length <= 2 && ring.length > 3;
  const bottom = aside.length > 0 && narrow && !inCorners ? 74 : 0;
  const isApart =
    areClientsApart &&
    aside.length === 2 &&
    cluster.byKind.get('client')?.length === 2 &&
    ring.length > 2 &&
    ring.length <= 5;
  const { places, center } = ringLayout(isApart ? width - left : width, height, ring.length, {
    left,
    bottom,
  });
  const all = new Map<NodeId, NodePlace>();
  ring.forEach((id, i) => {
    // In a narrow figure, the upper client is where the top node's caption would be.
    const place: NodePlace | undefined =
      isApart && narrow && i === 0 ? { ...places[0]!, caption: 'left' } : places[i];
    if (place) all.set(id, cards.includes(id) ? asCard(place, width) : place);
  });
  const radius = Math.round(
    clamp(Math.min((places[0]?.radius ?? 30) * 0.78, height / aside.length / 2.4), 22, 44),
  );
  aside.forEach((id, i) => {
    const [row, column] = [i % rows, Math.floor(i / rows)];
    const share = (row + 1) / (rows + 1);
    const edge = radius + (inCorners ? 10 : 22);
    const x = inCorners || aside.length === 1 ? [edge, width - edge][i]! : width * share;
    const usual = narrow
      ? { x, y: height - radius - 14 }
      : {
          x: Math.max((left * (column + 0.5)) / columns, radius + 20),
          y: aside.length === 1 ? height * 0.64 : (height * (row + 0.5)) / rows - 12,
        };
    const inset = narrow ? radius + 10 : usual.x;
    const corner = i === 0 ? { x: width - inset, y: radius + 14 } : { x: inset, y: usual.y };
    const at = isApart ? corner : usual;
    const roomy = height / aside.length >= 2 * radius + 66;
    const isAlone = narrow && !inCorners && aside.length === 1;
    const side = isAlone ? 'right' : narrow || !roomy ? 'none' : 'below';
    all.set(id, { at, radius, caption: side, ...(side === 'below' && { room: 2 * usual.x - 4 }) });
  });
  const captions = new Map<NodeId, Disc>();
  for (const [id, place] of all) {
    if (place.caption !== 'below') continue;
    captions.set(id, { at: { x: place.at.x, y: place.at.y + place.radius + 34 }, radius: 26 });
  }
  return {
    width,
    height,
    places: all,
    ring,
    aside,
    captions,
    tight: narrow,
    wide: width - left >= WIDE,
    center,
  };
}
