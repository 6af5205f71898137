/** Finds room for a figure's movable parts, and while it is paused for its arrows and labels. */
import type { CSSProperties } from 'react';
import type { Point } from '../drawing/geometry.ts';
import type { Size } from '../drawing/size.ts';
import type { Marks } from '../subject/marks.ts';
import type { Annotations, ArrowTrail } from './annotations.ts';
import { type PlacedLabel, labelsOf } from './labels.ts';
import { type Footprint, overlaps, place } from './placement.ts';
import { clearOfTexts, endedFootprints, footprintsOf, type RestingArrow, restingArrows } from './resting.ts';

export interface MovablePart extends Footprint {
  readonly key: string;
  /** It is hidden if it has no room. */
  readonly isOptional?: boolean;
  /** Other centers that suit it, the best first. */
  readonly elsewhere?: readonly Point[];
  /** With a style, the part is drawn in exactly its box. Without one, it is only shifted from where it is. */
  readonly style?: CSSProperties;
}

/** The room that a figure's parts take, in px. */
export interface PartFootprints {
  readonly frame: Size;
  /** An arrow's link already ends at the nodes, so only labels avoid them. */
  readonly nodes: readonly Footprint[];
  /** The marks of one-way cuts. Arrows run through them, so only labels avoid them. */
  readonly cuts?: readonly Footprint[];
  /** What else must stay uncovered. */
  readonly texts: readonly Footprint[];
  /** What is moved out of the way, in this order. */
  readonly movable: readonly MovablePart[];
  /** Places that are covered only if there is no other room. */
  readonly spared?: readonly Footprint[];
}

/** The style that takes a movable part out of the way. */
export type PartMove = CSSProperties;

export interface ArrangedFigure {
  /** Undefined while the figure plays. */
  readonly resting?: RestingFigure;
  /** By the key of the movable part. */
  readonly moves: Readonly<Record<string, PartMove>>;
}

export interface RestingFigure {
  /** By message id. */
  readonly arrows: ReadonlyMap<number, RestingArrow>;
  readonly trails: readonly ArrowTrail[];
  readonly labels: readonly PlacedLabel[];
}

/** A part moves this many px before it tries its next center. */
const RELOCATION = 12;

const shaftsOf = (placed: ReadonlyMap<number, RestingArrow>): readonly Footprint[] =>
  [...placed.values()].filter(({ count }) => count > 0).flatMap(footprintsOf);

function moveOf({ x, y, width, height, style }: MovablePart, to: Point): PartMove {
  const from = style ? { x: width / 2, y: height / 2 } : { x, y };
  const translate = `${Math.round(to.x - from.x)}px ${Math.round(to.y - from.y)}px`;
  return { translate, ...(style && { inset: '0 auto auto 0', width, minHeight: height, ...style }) };
}

/** `time` is undefined while the figure plays. `em` is the size of its smallest text. */
export function arrangeFigure(
  parts: PartFootprints,
  annotations: Annotations,
  marks: Marks,
  time: number | undefined,
  em: number,
): ArrangedFigure {
  const { frame, spared = [], cuts = [] } = parts;
  const texts = [...parts.texts];
  const room = { frame, taken: [...texts, ...parts.nodes, ...cuts] };
  const trails = annotations.trails.map((trail) => clearOfTexts(trail, texts));
  const lines = endedFootprints(trails);
  const restAmong = (boxes: readonly Footprint[]): RestingFigure['arrows'] =>
    time === undefined ? new Map() : restingArrows(annotations.arrows, time, boxes);
  const moves: Record<string, PartMove> = {};
  let arrows = restAmong(texts);
  let shafts = shaftsOf(arrows);
  for (const part of parts.movable) {
    const candidates = [part, ...(part.elsewhere ?? [])].map(({ x, y }, i) => ({
      x,
      y,
      width: part.width,
      height: part.height,
      cost: i * RELOCATION,
    }));
    const box =
      place({ frame, taken: [...room.taken] }, [
        { candidates, reach: part.width, avoided: [...shafts, ...spared, ...lines] },
        ...[[...shafts, ...spared], shafts, []].map((avoided) => ({ candidates, reach: Infinity, avoided })),
      ]) ?? part;
    const isCovered = (other: Footprint): boolean => overlaps(other, box);
    moves[part.key] = moveOf(part, box);
    // Without room between the arrows, they give way. If one cannot, an optional part is left out.
    const yielded = shafts.some(isCovered) ? restAmong([...texts, box]) : arrows;
    const yieldedShafts = yielded === arrows ? shafts : shaftsOf(yielded);
    if (part.isOptional && [...yieldedShafts, ...texts].some(isCovered)) {
      moves[part.key]!.visibility = 'hidden';
      continue;
    }
    [arrows, shafts] = [yielded, yieldedShafts];
    room.taken.push(box);
    texts.push(box);
  }
  if (time === undefined) return { moves };
  room.taken.push(...shafts);
  return {
    moves,
    resting: { arrows, trails, labels: labelsOf({ ...annotations, trails }, arrows, marks, room, em) },
  };
}
