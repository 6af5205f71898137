/** The SVG paths of the arrows. Those of one style are joined, so that there are few elements. */
import { arrowhead, cross } from '../../../shared/arrows/arrow-paths.ts';
import { between, direction, distance, type Point } from '../../../shared/drawing/geometry.ts';
import type { SequenceArrow } from './arrows.ts';
import type { SequenceDisplay } from './display.ts';

export interface ArrowBatch {
  readonly key: string;
  readonly ink: string;
  readonly width: number;
  readonly opacity: number;
  /** The arrowheads are hollow. */
  readonly isInFlight: boolean;
  /** The lines are paler than their arrowheads. */
  readonly isPale: boolean;
  lines: string;
  heads: string;
  /** Crosses where messages were lost, and where they reached a crashed node. */
  lost: string;
  undeliverable: string;
}

const WIDTHS = { stop: 2.4, plain: 1.6, earlier: 1.3 } as const;
const OPACITIES = { stop: 1, plain: 0.85, earlier: 0.42 } as const;
/** The opacity of the other arrows, where the author has named some. */
const UNNAMED = 0.27;

/** With more arrows in a phase than this, all are drawn thinner. */
const CROWD = 24;
/** The distance between lifelines from which strokes have their full width, in px. */
const ROOMY = 48;

/** The factor for the width of all strokes. */
export function weightOf({ arrows, frame }: SequenceDisplay): number {
  const isCrowded = arrows.some(({ column }, i) => arrows[i + CROWD]?.column === column);
  return isCrowded ? 0.6 : Math.min(1, Math.max(0.75, frame.gap / ROOMY));
}

/** The stroke's width in px. */
const strokeOf = ({ emphasis, isRoutine, state }: SequenceArrow, weight: number): number =>
  weight * (isRoutine ? WIDTHS.earlier : state === 'in flight' ? WIDTHS.plain : WIDTHS[emphasis]);

const at = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** The length of the arrowhead on a stroke, in px. */
const headOf = (stroke: number): number => 3.6 + 3 * stroke;

/** How far a message from a node to itself rises above the lifeline, in px. */
const LOOP = 22;

/** Fainter batches come first, so that the others are painted over them. */
export function batchesOf(
  arrows: readonly SequenceArrow[],
  weight: number,
  isNamed = false,
): readonly ArrowBatch[] {
  const batches = new Map<string, ArrowBatch>();
  for (const arrow of arrows) {
    const { state, start, end, ink, emphasis, isRoutine } = arrow;
    const isInFlight = state === 'in flight';
    const hasHead = isInFlight || state === 'delivered';
    const key = `${isInFlight} ${ink} ${emphasis} ${isRoutine}`;
    const width = strokeOf(arrow, weight);
    const usual = isNamed && emphasis === 'earlier' ? UNNAMED : OPACITIES[emphasis];
    const opacity = usual * (isRoutine || (isInFlight && emphasis === 'plain') ? 0.75 : 1);
    const batch = batches.get(key) ?? {
      key,
      ink,
      width,
      opacity,
      isInFlight,
      isPale: isInFlight && !(isNamed && emphasis === 'stop'),
      lines: '',
      heads: '',
      lost: '',
      undeliverable: '',
    };
    batches.set(key, batch);
    const bend = start.y === end.y ? { x: (start.x + end.x) / 2, y: start.y - LOOP } : undefined;
    const last = bend ?? start;
    const length = hasHead ? headOf(width) : 0;
    const neck = between(last, end, Math.max(0, 1 - (0.8 * length) / Math.max(1, distance(last, end))));
    batch.lines += `M${at(start)}${bend ? `Q${at(bend)} ` : 'L'}${at(neck)}`;
    if (hasHead) batch.heads += arrowhead(end, direction(last, end), length);
    else batch[state] += cross(end, state === 'lost' ? 4.5 : 3);
  }
  return [...batches.values()].sort((a, b) => a.opacity - b.opacity);
}

/** The arrow that has ended and is nearest to a point, if one is within `reach` px. */
export function arrowNear(
  arrows: readonly SequenceArrow[],
  point: Point,
  reach: number,
): SequenceArrow | undefined {
  let nearest: SequenceArrow | undefined;
  for (const arrow of arrows) {
    if (arrow.state === 'in flight') continue;
    const { start, end } = arrow;
    const along = (point.x - start.x) * (end.x - start.x) + (point.y - start.y) * (end.y - start.y);
    const part = Math.min(1, Math.max(0, along / Math.max(1, distance(start, end) ** 2)));
    const away = distance(point, between(start, end, part));
    if (away <= reach) [nearest, reach] = [arrow, away];
  }
  return nearest;
}
