/** Decides which partition a stroke makes. The preview and the release both ask `gestureOf`. Lengths are in px. */
import type { NodeId } from '../../../engine/world.ts';
import { centroid, type Disc, distance, type Point } from '../drawing/geometry.ts';
import type { Size } from '../drawing/size.ts';
import {
  distanceToLine,
  encloses,
  extended,
  extentOf,
  follows,
  isLoop,
  isStraight,
  PRESS,
  separates,
  type Stroke,
  turnsAround,
} from './stroke-shape.ts';

type Groups = readonly (readonly NodeId[])[];

/** An invited cut. Following any of its dashed lines makes all of it. */
export interface GuidedCut {
  readonly groups: Groups;
  readonly lines: readonly (readonly Point[])[];
}

/** Nodes that stand in one line, each at the head of its row. */
export interface Rows {
  readonly ids: readonly NodeId[];
  /** Where each node's row begins, and then where the last one ends. */
  readonly edges: readonly number[];
  /** The ends of a line between two rows. */
  readonly span: readonly [from: number, to: number];
  /** The nodes stand side by side, so the lines are upright. */
  readonly isUpright?: boolean | undefined;
  /** Other nodes stand above the rows, so a line across the rows separates something too. */
  readonly isOpen?: boolean;
  /** The sides of a partition, if each side's rows stand together. A node that is dragged to another side joins it. */
  readonly sides?: Groups | undefined;
}

/** A node without a box is round. */
export type NodeOutline = Disc & { readonly box?: Size };

/** What a stroke is drawn on. */
export interface Surface {
  readonly places: ReadonlyMap<NodeId, NodeOutline>;
  readonly guide?: GuidedCut | undefined;
  readonly rows?: Rows | undefined;
  /** Whether a link is already cut in both directions. */
  readonly isCut?: (a: NodeId, b: NodeId) => boolean;
}

export interface Gesture {
  readonly kind: 'none' | 'guide' | 'node' | 'loop' | 'line' | 'join';
  /** The first keeps the nodes that are not drawn, and the others are cut off from it. Empty for `none`. For `join`, the side and its new node. */
  readonly groups: Groups;
  /** Where the cut runs. */
  readonly lines: readonly (readonly Point[])[];
}

const NONE: Gesture = { kind: 'none', groups: [], lines: [] };
/** How far a hand may stray from a guide. */
const GUIDE_REACH = 44;

export function gestureOf(stroke: Stroke, surface: Surface): Gesture {
  if (extentOf(stroke) < PRESS) return NONE;
  const node = nodeAt(stroke[0]!, surface);
  const invited = alongGuide(stroke, surface, node);
  if (invited) return invited;
  const joined = node === undefined ? undefined : asJoin(stroke, surface, node);
  if (joined) return joined;
  const gesture =
    asLoop(stroke, surface, node) ??
    (node === undefined ? asLine(stroke, surface) : fromNode(stroke, surface, node));
  const [rest = [], cutOff = []] = gesture.groups;
  return rest.some((a) => cutOff.some((b) => !surface.isCut?.(a, b))) ? asInvited(gesture, surface) : NONE;
}

/** A lesson makes its own cut for any that separates the same nodes, so the preview must promise that one. */
function asInvited(gesture: Gesture, { guide, places }: Surface): Gesture {
  const groups = gesture.groups.flatMap((side) =>
    (guide?.groups ?? [])
      .filter(
        (group) =>
          group.some((id) => side.includes(id)) && group.every((id) => side.includes(id) || !places.has(id)),
      )
      .slice(0, 1),
  );
  return groups.length === guide?.groups.length && groups.length === 2 ? { ...gesture, groups } : gesture;
}

/** The cosine of the widest angle at which a stroke still sets out along a guide. */
const ALONG = 0.85;

/** Whether a finger has set out along the guide, and so does not mean to scroll. */
export function startsAlong(stroke: Stroke, guide: GuidedCut | undefined): boolean {
  const [p, q] = [stroke[0]!, stroke.at(-1)!];
  const isAlong = (a: Point, b: Point): boolean =>
    distanceToLine(p, [a, b]) < GUIDE_REACH &&
    Math.abs((q.x - p.x) * (b.x - a.x) + (q.y - p.y) * (b.y - a.y)) > ALONG * distance(p, q) * distance(a, b);
  return (guide?.lines ?? []).some((line) => line.slice(1).some((end, i) => isAlong(line[i]!, end)));
}

/** The line between the rows `boundary - 1` and `boundary`. */
export const rowLine = ({ edges, span, isUpright }: Rows, boundary: number): readonly Point[] =>
  span.map((end) => (isUpright ? { x: edges[boundary]!, y: end } : { x: end, y: edges[boundary]! }));

function nodeAt(p: Point, { places }: Surface): NodeId | undefined {
  return [...places].find(([, { at, radius, box }]) => {
    const { width, height } = box ?? { width: 2 * radius, height: 2 * radius };
    // The corners of the box are rounded off, since most nodes do not fill them.
    const x = Math.max(0, Math.abs(p.x - at.x) - width / 2 + radius);
    const y = Math.max(0, Math.abs(p.y - at.y) - height / 2 + radius);
    return Math.hypot(x, y) <= radius;
  })?.[0];
}

const largestFirst = (groups: Groups): Groups => groups.toSorted((a, b) => b.length - a.length);

function split({ places }: Surface, isCutOff: (at: Point, id: NodeId) => boolean): Groups {
  const ids = [...places.keys()];
  const cutOff = ids.filter((id) => isCutOff(places.get(id)!.at, id));
  return [ids.filter((id) => !cutOff.includes(id)), cutOff];
}

/** Whether a stroke that starts on a node was aimed at a line that passes it. */
const startsOnLine = ([start]: Stroke, line: readonly Point[], node: Disc): boolean =>
  distanceToLine(start!, line) < distanceToLine(node.at, line) / 2;

function alongGuide(stroke: Stroke, { guide, rows, places }: Surface, node?: NodeId): Gesture | undefined {
  // The next boundary between rows must remain a different cut.
  const reach = Math.min(GUIDE_REACH, rows ? 0.75 * (rows.edges[1]! - rows.edges[0]!) : Infinity);
  const held = node === undefined ? undefined : places.get(node);
  if (held && distance(stroke[0]!, held.at) < held.radius / 2) return undefined;
  return guide?.lines.some((line) => follows(stroke, line, reach))
    ? { kind: 'guide', groups: largestFirst(guide.groups), lines: guide.lines }
    : undefined;
}

function asLoop(stroke: Stroke, surface: Surface, node?: NodeId): Gesture | undefined {
  const { places, rows } = surface;
  const others = [...places].filter(([id]) => id !== node).map(([, { at }]) => at);
  const holdsNode = others.some((at) => encloses(stroke, at));
  const isAround =
    isLoop(stroke) ||
    others.some((at) => Math.abs(turnsAround(at, stroke)) > 1) ||
    // Nodes at the edge of the picture leave room for a bracket only.
    (rows !== undefined && holdsNode && !isStraight(stroke));
  if (!isAround) return undefined;
  // A node that is dragged away and back has not been circled.
  if (node !== undefined && !holdsNode && Math.abs(turnsAround(places.get(node)!.at, stroke)) < 0.8)
    return undefined;
  // Circling what is in a row stands for circling its node.
  const middle = centroid(stroke);
  const inRow = (at: Point): Point =>
    !rows || holdsNode ? at : rows.isUpright ? { ...at, y: middle.y } : { ...at, x: middle.x };
  const groups = split(surface, (at, id) => id === node || encloses(stroke, inRow(at)));
  return { kind: 'loop', groups, lines: [[...stroke, stroke[0]!]] };
}

function asJoin(stroke: Stroke, { rows }: Surface, node: NodeId): Gesture | undefined {
  const row = rows?.ids.findLast((_, i) => i === 0 || rows.edges[i]! <= stroke.at(-1)!.y);
  const side = rows?.sides?.find((one) => one.includes(row!));
  return side && !side.includes(node) && !isLoop(stroke)
    ? { kind: 'join', groups: [side, [node]], lines: [] }
    : undefined;
}

function asLine(stroke: Stroke, surface: Surface): Gesture {
  const between = surface.rows && betweenRows(stroke, surface, surface.rows);
  if (between && (between !== NONE || !surface.rows?.isOpen)) return between;
  const line = extended(stroke);
  const [first] = surface.places.values();
  const groups = split(surface, (at) => separates(line, first!.at, at));
  return { kind: 'line', groups: largestFirst(groups), lines: [line] };
}

function betweenRows(stroke: Stroke, { places }: Surface, rows: Rows): Gesture {
  const { ids, edges, isUpright } = rows;
  const [a, b] = [stroke[0]!, stroke.at(-1)!];
  const [along, across] = isUpright ? (['y', 'x'] as const) : (['x', 'y'] as const);
  if (Math.abs(b[across] - a[across]) > Math.abs(b[along] - a[along])) return NONE;
  const at = centroid(stroke)[across];
  const distances = edges.map((edge) => Math.abs(edge - at));
  const boundary = distances.indexOf(Math.min(...distances));
  // A client has no row of its own, and goes with the side on which it stands.
  const others = [...places].filter(([id]) => !ids.includes(id));
  const groups = largestFirst([ids.slice(0, boundary), ids.slice(boundary)]).map((side) => [
    ...side,
    ...others.flatMap(([id, place]) =>
      side.includes(ids[place.at[across] < edges[boundary]! ? 0 : boundary]!) ? id : [],
    ),
  ]);
  return { kind: 'line', groups, lines: [rowLine(rows, boundary)] };
}

/** A stroke from a node drags it away, unless it is a line through the other nodes that merely starts there. */
function fromNode(stroke: Stroke, surface: Surface, node: NodeId): Gesture {
  const { places, rows } = surface;
  const [start, end] = [stroke[0]!, stroke.at(-1)!];
  if (distance(start, end) < PRESS) return NONE;
  const line = asLine(stroke, surface);
  const isPassed = (id: NodeId): boolean => {
    const { at } = places.get(id)!;
    return (
      id !== node && Math.abs(distance(at, start) ** 2 - distance(at, end) ** 2) < distance(start, end) ** 2
    );
  };
  const isLine = rows
    ? line.groups[1]?.length && startsOnLine(stroke, line.lines[0]!, places.get(node)!)
    : line.groups.every((group) => group.some(isPassed)) &&
      2 * line.groups.flat().filter(isPassed).length >= places.size;
  return isLine ? line : { kind: 'node', groups: split(surface, (_, id) => id === node), lines: [] };
}
