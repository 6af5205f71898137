/** Finds room for the arrows and labels of a paused figure. */
import type { Marks } from '../subject/marks.ts';
import type { Size } from '../drawing/size.ts';
import { textWidth } from '../drawing/text-width.ts';
import {
  type AnnotationLabel,
  annotationLabels,
  clearOfTexts,
  trailFootprints,
} from './annotation-labels.ts';
import type { Annotations, ArrowTrail } from './annotations.ts';
import { type ArrowShape, FEW, wordings } from './arrow-shape.ts';
import { type Footprint, nearestFree, overlaps } from './placement.ts';
import {
  footprintsOf,
  type RestingArrow,
  restingArrows,
  type RestingLabel,
  restingLabels,
} from './resting.ts';

export interface MovablePart extends Footprint {
  readonly key: string;
  /** It is hidden if it has no room. */
  readonly isOptional?: boolean;
}

/** The room that a figure's parts take, in px. */
export interface PartFootprints {
  readonly frame: Size;
  /** An arrow's link already ends at the nodes, so only labels avoid them. */
  readonly nodes: readonly Footprint[];
  /** What else must stay uncovered. */
  readonly texts: readonly Footprint[];
  /** What is moved out of the way, in this order. */
  readonly movable: readonly MovablePart[];
  /** Places that are covered only if there is no other room. */
  readonly spared?: readonly Footprint[];
}

/** The style that takes a movable part out of the way. */
export interface PartMove {
  readonly translate: string;
  readonly visibility?: 'hidden';
}

export interface ArrangedFigure {
  /** Undefined while the figure plays. */
  readonly resting?: RestingFigure;
  /** By the key of the movable part. */
  readonly moves: Readonly<Record<string, PartMove>>;
}

/** By message id. */
export interface RestingFigure {
  readonly arrows: Readonly<Record<number, RestingArrow>>;
  readonly labels: Readonly<Record<number, RestingLabel>>;
  readonly trails: readonly ArrowTrail[];
  readonly annotations: readonly AnnotationLabel[];
}

/** A label's padding and borders in px. */
const LABEL_FRAME = { width: 12, height: 6 };

const shaftsOf = (placed: ReadonlyMap<number, RestingArrow>): readonly Footprint[] =>
  [...placed.values()].filter(({ count }) => count > 0).flatMap(footprintsOf);

const endedFootprints = (trails: readonly ArrowTrail[]): readonly Footprint[] =>
  trailFootprints(trails.filter(({ state }) => state !== 'in flight'));

export function arrangeFigure(
  parts: PartFootprints,
  annotations: Annotations,
  marks: Marks,
  time: number,
  em: number,
): ArrangedFigure {
  const { frame, spared = [] } = parts;
  const { arrows, trails } = annotations;
  const texts = [...parts.texts];
  const fixed = [...texts, ...parts.nodes];
  const cleared = trails.map((trail) => clearOfTexts(trail, texts));
  const lines = endedFootprints(cleared);
  const moves: Record<string, PartMove> = {};
  let resting = restingArrows(arrows, time, texts);
  for (const box of parts.movable) {
    const taken = [...fixed, ...shaftsOf(resting)];
    const free =
      (lines.length > 0 ? nearestFree(box, [...taken, ...spared, ...lines], frame, box.width) : undefined) ??
      nearestFree(box, [...taken, ...spared], frame) ??
      nearestFree(box, taken, frame);
    const { x = 0, y = 0 } = free ?? nearestFree(box, fixed, frame) ?? {};
    const placed = { ...box, x: box.x + x, y: box.y + y };
    // Without room between the arrows, they give way. If one cannot, an optional part is left out.
    const yielded = free ? resting : restingArrows(arrows, time, [...texts, placed]);
    const isLeftOut = !free && box.isOptional && shaftsOf(yielded).some((shaft) => overlaps(shaft, placed));
    moves[box.key] = { translate: `${x}px ${y}px`, ...(isLeftOut && { visibility: 'hidden' }) };
    if (isLeftOut) continue;
    resting = yielded;
    fixed.push(placed);
    texts.push(placed);
  }
  const groups = wordings(arrows, marks);
  return {
    moves,
    resting: labelled({ ...annotations, trails: cleared }, groups, resting, { frame, fixed, em }),
  };
}

const lettersIn = (labels: ReadonlyMap<number, RestingLabel>): number =>
  [...labels.values()].reduce((sum, { text }) => sum + text.length, 0);

function labelled(
  annotations: Annotations,
  groups: readonly (readonly ArrowShape[])[],
  resting: ReadonlyMap<number, RestingArrow>,
  { frame, fixed, em }: { readonly frame: Size; readonly fixed: readonly Footprint[]; readonly em: number },
): RestingFigure {
  const shafts = shaftsOf(resting);
  const sizeOf = (text: string) => ({
    width: Math.ceil(textWidth(text, 'mono', em)) + LABEL_FRAME.width,
    height: Math.ceil(em) + LABEL_FRAME.height,
  });
  const lines = endedFootprints(annotations.trails);
  const repeats = annotations.arrows.length <= FEW && lines.length === 0;
  // A message in flight can be pressed, so its whole label matters more than a clear view of the trails.
  const [labels] = (lines.length > 0 ? [lines, []] : [[]])
    .map((avoided) =>
      restingLabels(groups, resting, { frame, taken: [...fixed, ...shafts, ...avoided], sizeOf }, repeats),
    )
    .sort((a, b) => lettersIn(b) - lettersIn(a)) as [ReadonlyMap<number, RestingLabel>];
  return {
    arrows: Object.fromEntries(resting),
    labels: Object.fromEntries(labels),
    trails: annotations.trails,
    annotations: annotationLabels(annotations, frame, [...fixed, ...shafts, ...labels.values()], em),
  };
}
