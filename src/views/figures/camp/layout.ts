/**
 * Lays out the generals on an ellipse around the city, at the highest level of detail that fits without
 * overlap. A pure function of the frame.
 */
import type { NodeId } from '../../../engine/world.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { type Box, boxAt, touch } from './box.ts';
import { type City, placeCity } from './city.ts';
import { type Detail, type GeneralPlace, thoughtOf } from './general-place.ts';
import { allOf, type Measures, LABEL_ARRANGEMENTS, tryLayout } from './ring.ts';
import type { Road } from './road.ts';

/** The positions of everything in the camp. */
export interface CampLayout {
  readonly width: number;
  readonly height: number;
  readonly detail: Detail;
  readonly plots: readonly GeneralPlace[];
  /** Undefined where there is no room. */
  readonly city: City | undefined;
  /** Whether there is room for the city's name. */
  readonly named: boolean;
  readonly roads: readonly Road[];
  /** The clock's box; undefined if there is no room. */
  readonly clock: Box | undefined;
  /** The box for the fault bound. */
  readonly bound: Box;
  /** The figure is magnified for a projector or half a phone wide, so messages are arrows. */
  readonly hasShortRoads?: boolean;
}

/** From most to least detailed. */
const TRIES: readonly Measures[] = [
  { detail: 'full', scale: 1.9 },
  { detail: 'full', scale: 1.6 },
  { detail: 'full', scale: 1.35 },
  { detail: 'full', scale: 1.15 },
  { detail: 'full', scale: 1 },
  { detail: 'full', scale: 0.88 },
  { detail: 'full', scale: 0.78 },
  { detail: 'brief', scale: 0.88 },
  { detail: 'brief', scale: 0.78 },
  { detail: 'brief', scale: 0.68 },
  { detail: 'brief', scale: 0.6 },
  { detail: 'bare', scale: 0.72 },
  { detail: 'bare', scale: 0.62 },
  { detail: 'bare', scale: 0.54 },
  { detail: 'tiny', scale: 0.58 },
  { detail: 'tiny', scale: 0.5 },
  { detail: 'tiny', scale: 0.42 },
  { detail: 'least', scale: 0.5 },
  { detail: 'least', scale: 0.42 },
  { detail: 'least', scale: 0.36 },
  { detail: 'least', scale: 0.3 },
];

/** The outer margin in px. */
const EDGE = 5;
/** A large general's tent has ropes beyond its box, and needs more air. In px for each unit of scale above 1. */
const AIR = 20;
/**
 * From this width (px), caption and viewpoint menu use the upper corners. Narrower figures
 * put the menu at the lower right.
 */
export const WIDE = 560;
const CORNER = { left: 0.3, right: 182, height: 40 } as const;
const VIEWPOINT_WIDTH = 136;
/** Sizes in px of the fault bound on one or two lines, and of the strip used if no corner is free. */
const BOUNDS = [
  { width: 300, height: 24 },
  { width: 216, height: 42 },
] as const;
const STRIP = { wide: 24, narrow: 38, least: 46 } as const;
const LEAST = 360;
const CLOCK = { width: 104, height: 24 } as const;
/** The approximate size of the traffic on a road. */
const TRAFFIC = { width: 96, height: 84 } as const;

/** The minimum road length between neighbors, in px. With few generals it must fit a scroll. */
const ROAD = { full: 120, brief: 50, bare: 36, tiny: 12, least: -20, initials: -20 } as const;
const FEW = 4;
const ROAD_OF_FEW = 112;

/** Finds free space at or near a corner. */
function cornerFor(
  sizes: readonly Size[],
  plots: readonly GeneralPlace[],
  width: number,
  height: number,
  upper: number,
  taken: readonly Box[],
): Box | undefined {
  const boxes = [...plots.flatMap(allOf), ...taken];
  for (const size of sizes) {
    const left = { left: 12, right: 12 + size.width };
    const right = { left: width - 12 - size.width, right: width - 12 };
    const low = { top: height - size.height - 2, bottom: height - 2 };
    const high = { top: upper + 6, bottom: upper + 6 + size.height };
    const next = { top: high.bottom + 4, bottom: high.bottom + 4 + size.height };
    const half = { top: (height - size.height) / 2, bottom: (height + size.height) / 2 };
    const free = [low, high, next, half]
      .flatMap((at) => [
        { ...left, ...at },
        { ...right, ...at },
      ])
      .find((place) => boxes.every((box) => !touch(box, place, 5)));
    if (free) return free;
  }
  return undefined;
}

/** One of a pair shows initials for up to seven generals if it is narrower than this, in px, and so does any projected camp of half the width. */
const INITIALS = { projectedWidth: 360, width: 250, generals: 7 } as const;
/** A projected figure lower than this (px) keeps its roads free of the city, the clock and banners. */
const UNADORNED = 300;

/**
 * Lays the generals out in a frame of `width` × `height` px. `compact`: half a page wide, with fewer words.
 * `isPresented`: no room is kept for the fault bound and the viewpoint menu, which the projector omits.
 */
export function campLayout(
  width: number,
  height: number,
  ids: readonly NodeId[],
  compact: boolean,
  isPresented = false,
): CampLayout {
  const isNarrow = !isPresented && compact && width < INITIALS.width;
  const layout =
    (isNarrow || (isPresented && width < INITIALS.projectedWidth)) && ids.length <= INITIALS.generals
      ? withInitials(width, height, ids, isNarrow)
      : mostDetailed(width, height, ids, compact, isPresented);
  return {
    ...layout,
    hasShortRoads: isPresented || isNarrow,
    ...((isNarrow || (isPresented && height < UNADORNED)) && { city: undefined, clock: undefined }),
  };
}

/** `isNarrow`: labels go below the generals, and the lower edge is kept for the viewpoint menu. */
function withInitials(width: number, height: number, ids: readonly NodeId[], isNarrow: boolean): CampLayout {
  const few = ids.length <= FEW;
  const edge = few || isNarrow ? EDGE : 0;
  const frame = {
    left: edge,
    right: width - edge,
    top: 1,
    bottom: height - (isNarrow ? STRIP.narrow : EDGE),
  };
  const ring = tryLayout(
    ids,
    { detail: 'initials', scale: few ? 0.42 : 0.3 },
    LABEL_ARRANGEMENTS[isNarrow ? 1 : few ? 0 : 2]!,
    frame,
  )!;
  return finished(
    { width, height, upper: EDGE },
    'initials',
    ring,
    { ...frame, top: height, bottom: height },
    [],
  );
}

function mostDetailed(
  width: number,
  height: number,
  ids: readonly NodeId[],
  compact: boolean,
  isPresented: boolean,
): CampLayout {
  const wide = width >= WIDE && !compact;
  const stripHeight = isPresented ? 0 : STRIP[wide ? 'wide' : width < LEAST ? 'least' : 'narrow'];
  const upper = compact ? EDGE : CORNER.height;
  const frame = {
    left: EDGE,
    right: width - EDGE,
    top: EDGE,
    bottom: height - EDGE,
  };
  const strip = {
    left: 12,
    right: width - 12 - (wide ? CLOCK.width : VIEWPOINT_WIDTH),
    top: height - stripHeight,
    bottom: height,
  };
  const corners = wide
    ? [
        { left: 0, right: width * CORNER.left, top: 0, bottom: CORNER.height },
        { left: width - CORNER.right, right: width, top: 0, bottom: CORNER.height },
      ]
    : [{ left: width - VIEWPOINT_WIDTH, right: width, top: height - stripHeight, bottom: height }];
  const few = ids.length <= FEW;
  const tops = wide ? [EDGE, CORNER.height] : [EDGE];
  // A fallback layout whose city is tiny or missing.
  let second: CampLayout | undefined;
  for (const measures of TRIES) {
    if (compact && measures.detail === 'full') continue;
    if (isPresented && height < UNADORNED && measures.detail !== 'least') continue;
    const mixes = isPresented || width > height * 1.25 ? LABEL_ARRANGEMENTS.slice(0, -1) : LABEL_ARRANGEMENTS;
    for (const isStripped of wide ? [false, true] : [true]) {
      const air = AIR * Math.max(0, measures.scale - 1);
      const [left, right] = [frame.left + air, frame.right - air];
      const bottom = frame.bottom - (isStripped ? stripHeight : air / 2);
      const fitting = mixes
        .flatMap((words) =>
          // Between the upper corners, or below them.
          tops.flatMap((top) => tryLayout(ids, measures, words, { left, right, top, bottom }, corners) ?? []),
        )
        .filter(
          ({ road }) => road > (few && ROAD[measures.detail] > 12 ? ROAD_OF_FEW : ROAD[measures.detail]),
        )
        .sort((a, b) => b.worth - a.worth);
      for (const found of fitting) {
        const bound = isStripped ? strip : cornerFor(BOUNDS, found.plots, width, height, upper, corners);
        if (!bound) continue;
        const layout = finished({ width, height, upper }, measures.detail, found, bound, corners);
        const rich = measures.detail === 'full' || measures.detail === 'brief';
        if ((layout.city?.scale ?? 0) >= (rich ? Math.min(0.6, measures.scale * 0.6) : 0)) return layout;
        second ??= layout;
      }
    }
  }
  if (second) return second;
  // Nothing fits: draw all generals and accept overlap.
  const crowd = { ...frame, top: upper, bottom: frame.bottom - stripHeight };
  const last = tryLayout(
    ids,
    TRIES.at(-1)!,
    (turn) => (Math.abs(Math.sin(turn)) > 0.9 ? 'stacked' : 'beside'),
    crowd,
  );
  const nobody = { plots: [], center: { x: width / 2, y: height / 2 } };
  return finished({ width, height, upper }, 'least', last ?? nobody, strip, corners);
}

/** City, roads and clock put where the generals leave room. */
function finished(
  { width, height, upper }: Size & { readonly upper: number },
  detail: Detail,
  { plots, center }: { readonly plots: readonly GeneralPlace[]; readonly center: Point },
  bound: Box,
  taken: readonly Box[],
): CampLayout {
  const frame = {
    left: 0,
    right: width,
    top: 0,
    bottom: bound.right - bound.left < width / 2 ? height : bound.top,
  };
  const { city, roads } = placeCity(plots, center, detail, frame);
  const traffic = roads.flatMap(({ line }) => line.map((p) => boxAt(p, TRAFFIC.width, TRAFFIC.height)));
  const place = (sizes: readonly Size[], others: readonly Box[]): Box | undefined =>
    cornerFor(sizes, plots, width, height, upper, [...taken, ...others, ...traffic]) ??
    cornerFor(sizes, plots, width, height, upper, [...taken, ...others]);
  const promised = bound.right - bound.left < width / 2 ? (place(BOUNDS, []) ?? bound) : bound;
  const apart =
    place([CLOCK], [promised]) ?? cornerFor([CLOCK], plots, width, height, 0, [...taken, promised]);
  // Without a free corner, it stands below the city, and beyond a road that passes there.
  const below = [0, TRAFFIC.height].map((down) =>
    boxAt({ x: center.x, y: down + (city ? city.at.y + 12 : center.y) }, CLOCK.width, CLOCK.height),
  );
  const isClear = (box: Box): boolean =>
    box.bottom <= frame.bottom && !traffic.some((one) => touch(box, one));
  const clock = apart ?? (upper === EDGE ? undefined : (below.find(isClear) ?? below[0]));
  const settled = plots.map((plot) => ({
    ...plot,
    crossed: traffic.some((box) => touch(box, thoughtOf(plot))),
  }));
  return {
    width,
    height,
    detail,
    plots: settled,
    city,
    named: apart !== undefined,
    roads,
    clock,
    bound: promised,
  };
}
