/** Where arrows stand and trails end while the figure is paused. Lengths are in px. */
import { clamp } from '../../ui/clamp.ts';
import { crossing, distance, distanceToSegment, moved, type Point } from '../drawing/geometry.ts';
import { lengthOf, type Pose, poseAt, subpath } from '../drawing/path.ts';
import type { ArrowTrail } from './annotations.ts';
import { type ArrowShape, SHORTEST } from './arrow-shape.ts';
import { type Footprint, overlaps } from './placement.ts';

export interface RestingArrow extends Pose {
  /** How many messages it stands for. The others are at the same place, with a count of 0. */
  readonly count: number;
  /** It is shortened if that keeps it off the others. */
  readonly length: number;
  readonly ends: readonly [tail: Point, tip: Point];
}

/** Between the shafts of two arrows, and around an arrow for text. */
const APART = 7;
const HALF_WIDTH = 4;
/** Up to this many arrows keep this distance where their links allow it, so that each is easy to press. */
const ROOMY = { arrows: 6, apart: 16 };
/** An arrow slides along its link in these steps, and leaves it by these amounts only if the whole link is taken. */
const STEP = 6;
const SIDESTEPS = [0, 8, -18, 16, 24, -26, 32, -34, 44, -46, 56, -58];
/** More messages than this on one link, or more than fit, are counted instead of lined up. */
const QUEUE = 3;
/** An arrow prefers to rest this far from the ends of its way, where links converge. */
const MARGIN = 24;

export const rightOf = ({ x, y }: Point): Point => ({ x: -y, y: x });

/** Small boxes that cover an arrow, because one box around a diagonal would be mostly empty. */
export function footprintsOf({ ends: [tail], heading, length }: RestingArrow): readonly Footprint[] {
  const count = Math.ceil(length / (2 * HALF_WIDTH));
  return Array.from({ length: count + 1 }, (_, i) => ({
    x: tail.x + (heading.x * length * i) / count,
    y: tail.y + (heading.y * length * i) / count,
    width: 2 * HALF_WIDTH,
    height: 2 * HALF_WIDTH,
  }));
}

const touches = ({ ends: [a, b] }: RestingArrow, { ends: [c, d] }: RestingArrow, apart: number): boolean =>
  crossing(a, b, c, d) !== undefined ||
  Math.min(
    distanceToSegment(a, c, d),
    distanceToSegment(b, c, d),
    distanceToSegment(c, a, b),
    distanceToSegment(d, a, b),
  ) < apart;

/** The messages that share an arrow: on a full link, those that look alike. Invited ones come first, then the first to arrive. */
function bundlesOf(arrows: readonly ArrowShape[]): readonly (readonly ArrowShape[])[] {
  const onLink = new Map<string, number>();
  for (const { from, to } of arrows) onLink.set(`${from} ${to}`, (onLink.get(`${from} ${to}`) ?? 0) + 1);
  const bundles = new Map<string, ArrowShape[]>();
  for (const arrow of arrows.toSorted((a, b) => Number(!a.isInvited) - Number(!b.isInvited))) {
    const { id, from, to, path, length, hue, lost, isForged } = arrow;
    const room = Math.min(QUEUE, 1 + Math.floor(lengthOf(path) / (length + APART)));
    const key =
      onLink.get(`${from} ${to}`)! > room && !arrow.isInvited
        ? [from, to, hue.ink, lost, isForged].join()
        : String(id);
    bundles.set(key, [...(bundles.get(key) ?? []), arrow]);
  }
  return [...bundles.values()];
}

/** The places on a way of length `whole`, the nearest to `gone` first. Most arrows take the first. */
function* stationsFrom(gone: number, whole: number): Generator<number> {
  yield gone;
  yield* [whole, ...Array.from({ length: Math.ceil(whole / STEP) }, (_, i) => i * STEP)].sort(
    (a, b) => Math.abs(a - gone) - Math.abs(b - gone),
  );
}

/** Each arrow at the free place on its link that is nearest to where it is at `time`, by message id. */
export function restingArrows(
  arrows: readonly ArrowShape[],
  time: number,
  texts: readonly Footprint[],
): ReadonlyMap<number, RestingArrow> {
  const resting = new Map<number, RestingArrow>();
  const placed: RestingArrow[] = [];
  for (const bundle of bundlesOf(arrows)) {
    const { path, length, sentAt, endsAt, isInvited } = bundle[0]!;
    const whole = lengthOf(path);
    const margin = isInvited ? whole / 2 : Math.min(whole / 3, MARGIN);
    // In whole steps, so that a small seek moves few arrows.
    const steps = Math.round((whole * (time - sentAt)) / (endsAt - sentAt || 1) / STEP);
    const gone = clamp(steps * STEP, margin, whole - margin);
    const isOffText = (one: RestingArrow): boolean => {
      const around = { x: one.at.x, y: one.at.y, width: length + APART, height: length + APART };
      const near = texts.filter((text) => overlaps(text, around));
      return near.length === 0 || !footprintsOf(one).some((box) => near.some((text) => overlaps(box, text)));
    };
    const isClearBy =
      (apart: number) =>
      (one: RestingArrow): boolean =>
        !placed.some(
          (other) =>
            distance(one.at, other.at) < (one.length + other.length) / 2 + apart &&
            touches(one, other, apart),
        ) && isOffText(one);
    const first = (
      sidesteps: readonly number[],
      size: number,
      isFree: (one: RestingArrow) => boolean,
    ): RestingArrow | undefined => {
      for (const aside of sidesteps)
        for (const station of stationsFrom(gone, whole)) {
          const { at: onLink, heading } = poseAt(path, station);
          const at = moved(onLink, rightOf(heading), aside);
          const ends = [moved(at, heading, -size / 2), moved(at, heading, size / 2)] as const;
          const one = { at, heading, ends, length: size, count: bundle.length };
          if (isFree(one)) return one;
        }
      return undefined;
    };
    // Crossing another arrow misleads less than leaving the link.
    const found =
      (arrows.length <= ROOMY.arrows ? first([0], length, isClearBy(ROOMY.apart)) : undefined) ??
      first([0], length, isClearBy(APART)) ??
      first(SIDESTEPS.slice(0, 2), SHORTEST, isClearBy(APART)) ??
      first(SIDESTEPS, SHORTEST, isOffText) ??
      first([0], SHORTEST, () => true)!;
    placed.push(found);
    for (const [i, { id }] of bundle.entries()) resting.set(id, i === 0 ? found : { ...found, count: 0 });
  }
  return resting;
}

/** The distance between the boxes that cover a trail, and their side. */
const [PITCH, THICKNESS] = [14, 8];

export const trailFootprints = (trails: readonly ArrowTrail[]): readonly Footprint[] =>
  trails.flatMap(({ path }) => {
    const whole = lengthOf(path);
    return Array.from({ length: Math.ceil(whole / PITCH) }, (_, i) => ({
      ...poseAt(path, whole - i * PITCH).at,
      width: THICKNESS,
      height: THICKNESS,
    }));
  });

/** Ends a trail before any text that would hide its head or its cross, if that leaves most of it. */
export function clearOfTexts(trail: ArrowTrail, texts: readonly Footprint[]): ArrowTrail {
  const whole = lengthOf(trail.path);
  const isHidden = (at: number): boolean => {
    const box = { ...poseAt(trail.path, at).at, width: THICKNESS, height: THICKNESS };
    return texts.some((text) => overlaps(box, text));
  };
  for (let end = whole; end > whole / 2; end -= THICKNESS / 2)
    if (!isHidden(end) && !isHidden(end - THICKNESS))
      return end === whole ? trail : { ...trail, path: subpath(trail.path, 0, end) };
  return trail;
}

export const endedFootprints = (trails: readonly ArrowTrail[]): readonly Footprint[] =>
  trailFootprints(trails.filter(({ state }) => state !== 'in flight'));
