/** Places the labels of trails and the notes at nodes, in the room that a resting figure has left. Lengths are in px. */
import type { Hue } from '../drawing/epoch.ts';
import type { Point } from '../drawing/geometry.ts';
import { lengthOf, poseAt, subpath } from '../drawing/path.ts';
import type { Size } from '../drawing/size.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { Annotations, ArrowTrail } from './annotations.ts';
import { labelOnPath } from './label-on-path.ts';
import { type Footprint, nearestFree, overlaps } from './placement.ts';

export interface AnnotationLabel extends Footprint {
  readonly key: string;
  readonly text: string;
  readonly fontSize: number;
  /** That of its arrow; a note has none. */
  readonly hue?: Hue;
  /** What it belongs to, if a line must show that. */
  readonly anchor?: Point;
}

/** The distance between the boxes that cover a trail, and their side. */
const [PITCH, THICKNESS] = [14, 8];
/** How far a label may be from its arrow, and a note from the center of its node. */
const REACH = { label: 48, note: 130 };
/** From this size of the figure, the text is larger by `GROWTH`. */
const ROOMY = { width: 520, height: 300 };
const GROWTH = 2;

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

/** `em` is the size of the figure's smallest text. What has no room is shortened, and then left out. */
export function annotationLabels(
  { trails, notes }: Annotations,
  frame: Size,
  fixed: readonly Footprint[],
  em: number,
): readonly AnnotationLabel[] {
  const fontSize = em + (frame.width >= ROOMY.width && frame.height >= ROOMY.height ? GROWTH : 0);
  const sizeOf = (text: string): Size => ({
    width: Math.ceil(textWidth(text, 'sans-measured', fontSize)) + 12,
    height: Math.ceil(fontSize) + 8,
  });
  const labels: AnnotationLabel[] = [];
  const lines = trailFootprints(trails);
  const near = (
    anchor: Point,
    text: string,
    reach: number,
    avoided: readonly Footprint[],
  ): (Footprint & { anchor: Point }) | undefined => {
    const by = nearestFree({ ...anchor, ...sizeOf(text) }, [...fixed, ...labels, ...avoided], frame, reach);
    return by && { ...sizeOf(text), x: anchor.x + by.x, y: anchor.y + by.y, anchor };
  };
  const ended = trails.filter(({ state }) => state !== 'in flight');
  const placeOn = (group: readonly ArrowTrail[], text: string, isRepeat: boolean): boolean => {
    const others = trails.filter((trail) => !group.includes(trail)).map(({ path }) => path);
    const found = labelOnPath(
      group.map(({ path }) => path),
      sizeOf(text),
      { frame, taken: [...fixed, ...labels], others },
    );
    const { id, path, hue } = group[found?.on ?? 0]!;
    const aside =
      found?.isClear || isRepeat
        ? undefined
        : near(poseAt(path, lengthOf(path) / 2).at, text, REACH.label, lines);
    const box = isRepeat && !found?.isClear ? undefined : (aside ?? found);
    if (box) labels.push({ ...box, key: String(id), text, fontSize, hue });
    return box !== undefined;
  };
  // Every wording appears once before any is repeated.
  const wordings = new Map<ArrowTrail, string | undefined>();
  for (const wording of new Set(ended.map((trail) => trail.labels[0]))) {
    const group = ended.filter((trail) => trail.labels[0] === wording);
    const text = group[0]!.labels.find((one) => placeOn(group, one, false));
    for (const trail of group) wordings.set(trail, text);
  }
  const tips = trails.flatMap((trail) => trailFootprints([trail]).slice(0, 2));
  for (const { node, text, at } of notes) {
    const box = near(at, text, REACH.note, lines) ?? near(at, text, REACH.note, tips);
    if (box) labels.push({ ...box, key: node, text, fontSize });
  }
  for (const [trail, text] of wordings)
    if (text !== undefined && !labels.some(({ key }) => key === String(trail.id)))
      placeOn([trail], text, true);
  return labels;
}
