/** Computes the outlines (loops) around quorums. */
import type { Quorum } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import {
  centroid,
  circlePoints,
  convexHull,
  pathThrough,
  type Point,
} from '../../shared/drawing/geometry.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { cutOut } from './cut-out.ts';
import type { NetworkLayout } from './layout.ts';

/** `ok`: the quorum decides. `accent`: a weaker result. `pending`: it must not be counted. `bad`: it violates a property. */
export type LoopTone = 'ok' | 'accent' | 'pending' | 'bad';

/** A quorum's outline and label. */
export interface LoopShape {
  readonly key: string;
  readonly members: Quorum['members'];
  readonly path: string;
  readonly decides: boolean;
  readonly tone: LoopTone;
  /** An earlier loop has the same tone, so this one is told apart by its line. */
  readonly isDashed: boolean;
  /** It is one of two quorums that the figure compares. Each has its own tint, and keeps its label. */
  readonly isPaired: boolean;
  readonly says: string;
  readonly wordsAt: Point;
  /** The text anchor for a label below the outline; undefined for a centered box. */
  readonly written: 'start' | 'middle' | 'end' | undefined;
}

/** From a node's edge to its loop, in px: just outside the timer ring. */
export const PADDING = 12;
/** How around a card's corners are, px. */
const CORNER = 14;
/** Between two loops, px. */
export const STEP = 7;
/** The padding and step for several loops in a compact figure, where wider ones would run into the other nodes. */
const TIGHT_PADDING = 7;
const TIGHT_STEP = 4;

/** How the loop of a quorum looks. */
export const toneOf = ({ decides, tone }: Quorum): LoopTone => tone ?? (decides ? 'ok' : 'pending');

/** The classes that give a loop, and its sample in the legend, their color and line. */
export const loopClasses = ({ tone, written, isDashed, isPaired }: LoopShape): string =>
  `loop-${tone}${isPaired ? ' loop-paired' : written ? ' loop-dotted' : ''}${isDashed ? ' loop-dashed' : ''}`;

/** How high the labels of quorums are, one under the other, px. */
const heightOf = (quorums: readonly Quorum[]): number =>
  quorums.reduce((sum, { says }) => sum + 17 + 19.5 * Math.ceil(textWidth(says, 'serif', 15) / 200), 0);

/** The minimum distance from the figure's edge, in px. */
export const EDGE = 3;

/** Between an outline and a node that does not belong to it, in px. */
const CLEARANCE = 8;

/** The convex hull of these nodes, padded by `pad` px. */
function hullOf(members: readonly NodeId[], layout: NetworkLayout, pad: number): readonly Point[] {
  const points = members.flatMap((id) => {
    const { at, radius, card } = layout.places.get(id) ?? {};
    if (!at || radius === undefined) return [];
    if (!card) return circlePoints({ at, radius: radius + pad }, 48);
    const [dx, dy] = [card.width / 2 - CORNER, card.height / 2 - CORNER];
    const corners = [-1, 1].flatMap((a) => [-1, 1].map((b) => ({ x: at.x + a * dx, y: at.y + b * dy })));
    return corners.flatMap((corner) => circlePoints({ at: corner, radius: CORNER + pad }, 24));
  });
  return convexHull(points);
}

/** A closed path that is kept `edge` px inside the figure. */
function pathWithin(corners: readonly Point[], layout: NetworkLayout, edge = EDGE): string {
  const within = (value: number, size: number) => Math.min(size - edge, Math.max(edge, value));
  return pathThrough(
    corners.map(({ x, y }) => ({ x: within(x, layout.width), y: within(y, layout.height) })),
    true,
  );
}

/** The path of the padded convex hull of these nodes. */
export const pathRound = (
  members: readonly NodeId[],
  layout: NetworkLayout,
  pad: number,
  edge = EDGE,
): string => pathWithin(hullOf(members, layout, pad), layout, edge);

/** The boundaries of a quorum's outline, which bends around the nodes that are not members. */
export function outlineOf(
  members: readonly NodeId[],
  layout: NetworkLayout,
  pad: number,
): readonly (readonly Point[])[] {
  const outsiders = [...layout.places.keys()].filter((id) => !members.includes(id));
  return cutOut(
    hullOf(members, layout, pad),
    outsiders.map((id) => hullOf([id], layout, CLEARANCE)),
  );
}

/** A loop for each quorum, the later ones a little wider. */
export function loopsOf(
  quorums: readonly Quorum[],
  layout: NetworkLayout,
  isPaired = false,
): readonly LoopShape[] {
  const inRows = layout.rows?.loops(quorums);
  const isTight = layout.small && quorums.length > 1;
  return quorums.map((quorum, i) => {
    const shape = {
      key: `${quorum.says} ${quorum.members.join('')}`,
      members: quorum.members,
      decides: quorum.decides,
      tone: toneOf(quorum),
      isDashed: quorums.slice(0, i).some((other) => toneOf(other) === toneOf(quorum)),
      isPaired,
      says: quorum.says,
    };
    const { center } = layout;
    // Paired and conflicting quorums are labeled at the members that tell them apart.
    const own = quorum.members.filter((id) =>
      quorums.every((other) => other === quorum || !other.members.includes(id)),
    );
    const ownPlaces = own.flatMap((id) => layout.places.get(id)?.at ?? []);
    const isApart = ownPlaces.length > 0 && (isPaired || (quorum.tone === 'bad' && quorums.length > 1));
    const inRow = inRows?.[i];
    if (inRow && isPaired && isApart) {
      const y = Math.min(...inRows.flatMap((one) => one?.wordsAt.y ?? []));
      return { ...shape, ...inRow, written: 'middle', wordsAt: { ...centroid(ownPlaces), y } };
    }
    if (inRow) return { ...shape, ...inRow };
    return {
      ...shape,
      path: outlineOf(quorum.members, layout, isTight ? TIGHT_PADDING + i * TIGHT_STEP : PADDING + i * STEP)
        .map((boundary) => pathWithin(boundary, layout))
        .join(''),
      wordsAt: isApart
        ? centroid(ownPlaces)
        : {
            x: center.x,
            y: center.y + heightOf(quorums.slice(0, i)) - (heightOf(quorums) - heightOf([quorum])) / 2,
          },
      written: undefined,
    };
  });
}
