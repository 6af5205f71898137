/** The paths of messages in their column. Lengths are in px. */
import type { MessageDisplay, ViewModel } from '../../../../engine/view-model.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { widthOf, type Wording } from '../../../shared/arrows/wording.ts';
import { between, type Point } from '../../../shared/drawing/geometry.ts';
import { fractionUntil } from '../../../shared/drawing/path.ts';
import { type FlightFigure, lossAt, wordingsIn } from '../flights.ts';
import type { LogsLayout } from './layout.ts';

const PIECES = 18;
/** Between a node and the ends of its arcs. */
const CLEARANCE = 7;

const mix = (a: number, b: number, share: number): number => a + (b - a) * share;

function curve(a: Point, b: Point, c: Point, d: Point): readonly Point[] {
  return Array.from({ length: PIECES + 1 }, (_, i) => {
    const t = i / PIECES;
    const middle = between(b, c, t);
    return between(between(between(a, b, t), middle, t), between(middle, between(c, d, t), t), t);
  });
}

/** From the upper server to the lower one, or from a client to a server. The further apart two servers are, the deeper is their arc. */
function arcOf({ places, ring, widths }: LogsLayout, upper: NodeId, lower: NodeId): readonly Point[] {
  const [a, b] = [places.get(upper)!, places.get(lower)!];
  const [left, right] = widths.arcs;
  if (!ring.includes(upper)) {
    // A client's line turns at once, and so runs outside the arcs.
    const [start, turn] = [a.at.x + a.radius + 3, left + (right - left) / 5];
    const end = ring.includes(lower) ? b.at.x - b.radius - CLEARANCE : start;
    return curve(
      { x: start, y: a.at.y },
      { x: turn, y: mix(a.at.y, b.at.y, 0.3) },
      { x: turn, y: b.at.y },
      { x: end, y: b.at.y },
    );
  }
  const far = (ring.indexOf(lower) - ring.indexOf(upper) - 1) / Math.max(1, ring.length - 2);
  const deepest = right - left - Math.min(30, (right - left) / 4);
  const depth = (4 / 3) * deepest * mix(ring.length > 3 ? 0.3 : 0.5, 1, far);
  const angle = mix(0.5, 0.08, far);
  const [start, end] = [a, b].map(({ at, radius }, i) => ({
    x: at.x - (Math.max(13, radius) + CLEARANCE) * Math.cos(angle),
    y: at.y + (i ? -1 : 1) * (radius + CLEARANCE) * Math.sin(angle),
  })) as [Point, Point];
  return curve(start, { ...start, x: start.x - depth }, { ...end, x: end.x - depth }, end);
}

export interface ArcFigure extends FlightFigure {
  /** Both directions share it. */
  readonly pathOf: (from: NodeId, to: NodeId) => readonly Point[];
}

/** A yes that carries no value is a check. What a client is told, which is gold, is a value. */
const isPlainYes = ({ shape, cells, glyph, tone }: MessageDisplay): boolean =>
  shape === 'success' && !cells?.length && glyph === '✓' && tone !== 'gold';

export function arcFigure(layout: LogsLayout, viewModel: ViewModel, hasNames: boolean): ArcFigure {
  const { places, ring, aside, widths, partitionYs, width, tight } = layout;
  const order = [...aside, ...ring];
  const paths = new Map<string, readonly Point[]>();
  const pathOf = (from: NodeId, to: NodeId): readonly Point[] => {
    const key = `${from} ${to}`;
    if (!paths.has(key))
      paths.set(
        key,
        order.indexOf(from) < order.indexOf(to) ? arcOf(layout, from, to) : pathOf(to, from).toReversed(),
      );
    return paths.get(key)!;
  };
  const lines = partitionYs.map((y) => [0, width].map((x) => ({ x, y })));
  const column = widths.arcs[1] - widths.arcs[0];
  const room = Math.min(104, ring.length > 5 ? column * 0.3 : Math.max(column * 0.47, Math.min(column, 46)));
  return {
    ...{ viewModel, room, pathOf },
    allToAllRoom: Math.min(room, (2 * column) / (ring.length - 1) ** 2),
    allowsDots: true,
    titleRoom: hasNames ? widths.arcs[1] : 0,
    centerOf: (node) => places.get(node)?.at,
    linkOf: ({ from, to }) =>
      from !== to && places.has(from) && places.has(to) ? pathOf(from, to) : undefined,
    lossOf: (message, link, time) => lossAt(message, () => fractionUntil(link, lines), time),
    labelsOf(display) {
      if (isPlainYes(display) && !display.value) return [{ text: '✓' }];
      const wordings = wordingsIn(display, viewModel, room, tight ? 13 : 14);
      // In a narrow column, a message shows only its glyph, or is a mere dot.
      const fits = (one: Wording): boolean => (one.cells?.length ?? 0) < 3 && widthOf(one) <= column - 14;
      return wordings.some(fits)
        ? wordings.filter(fits)
        : [[{ text: display.glyph, isGlyph: true } as const].find(fits) ?? { text: '' }];
    },
  };
}
