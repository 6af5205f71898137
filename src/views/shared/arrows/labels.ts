/** Says where the labels of trails and the notes at nodes may go. Lengths are in px. */
import type { Hue } from '../drawing/epoch.ts';
import { circlePoints, type Point } from '../drawing/geometry.ts';
import { fractionUntil, lengthOf, poseAt } from '../drawing/path.ts';
import { inWords, widthOf, type Wording } from './wording.ts';
import type { Annotations, ArrowTrail } from './annotations.ts';
import { onPaths } from './on-path.ts';
import { type PlacementAttempt, type Footprint, place, type Room } from './placement.ts';
import { trailFootprints } from './trail-footprints.ts';
import type { PlacedToken } from './token-face.ts';
import { TITLE_LINE, titleWidth } from './waves.ts';

export interface PlacedLabel extends Footprint, Wording {
  /** The id of its message, or a key for a note. */
  readonly id: number | string;
  readonly fontSize: number;
  /** The hue of its trail. */
  readonly hue?: Hue;
  /** What it belongs to, if a line must show that. */
  readonly anchor?: Point;
}

/** How far a label may be from a trail, and from the center of a node. */
const REACH = { trail: 48, note: 130 };
/** From this size of the figure, the labels of trails and the notes are larger by `GROWTH`. */
const ROOMY = { width: 520, height: 300 };
const GROWTH = 2;
/** A label with a name above it would hide all of a shorter trail. */
const TITLED = 60;

/**
 * Every wording appears once before any is repeated. What has no room is shortened, and then left out. `em` is the size
 * of the figure's smallest text.
 */
export function labelsOf(
  { trails, notes }: Annotations,
  tokens: readonly PlacedToken[],
  room: Room,
  em: number,
  dividers: readonly (readonly Point[])[] = [],
): readonly PlacedLabel[] {
  const { frame } = room;
  const labels: PlacedLabel[] = [];
  const add = (attempts: readonly PlacementAttempt<PlacedLabel>[]): PlacedLabel | undefined => {
    const label = place(room, attempts);
    if (label) labels.push(label);
    return label;
  };
  const isBare = ({ id }: Pick<PlacedLabel, 'id'>): boolean => labels.every((label) => label.id !== id);
  const repeats: PlacementAttempt<PlacedLabel>[] = [];
  const lines = trailFootprints(trails);

  const fontSize = em + (frame.width >= ROOMY.width && frame.height >= ROOMY.height ? GROWTH : 0);
  const sized = (wording: Wording): Omit<PlacedLabel, 'id' | 'x' | 'y'> => ({
    ...wording,
    fontSize,
    width: Math.max(widthOf(wording, fontSize) + 1, titleWidth(wording.title, em)),
    height:
      Math.max(Math.ceil(fontSize) + 8, wording.cells?.[0]!.height ?? 0) + (wording.title ? TITLE_LINE : 0),
  });
  const along = (
    group: readonly ArrowTrail[],
    text: Wording,
    mayCover: boolean,
  ): PlacementAttempt<PlacedLabel> => {
    const others = trails.filter((trail) => !group.includes(trail)).map(({ path }) => path);
    const { candidates, penalty } = onPaths(
      group.map(({ id, hue, path }) => ({ id, hue, path, ...sized(text) })),
      others,
      frame,
    );
    return { candidates, penalty: mayCover ? penalty : (box) => (penalty(box) > 0 ? Infinity : 0) };
  };
  const aside = (group: readonly ArrowTrail[], text: Wording): PlacementAttempt<PlacedLabel> => ({
    candidates: group.map(({ id, hue, path }) => {
      const { at } = poseAt(path, lengthOf(path) / 2);
      return { id, hue, anchor: at, ...at, ...sized(text) };
    }),
    reach: REACH.trail,
    avoided: lines,
  });
  const ended = trails.filter(({ state }) => state !== 'in flight');
  // A request and the entry that it becomes carry the same value, but are different messages.
  const kindOf = ({ title, labels: [first] }: ArrowTrail): string =>
    [inWords(first!), ...(first!.cells ? [title, first!.cells[0]!.corner] : [])].join();
  for (const kind of new Set(ended.map(kindOf))) {
    const group = ended.filter((trail) => kindOf(trail) === kind);
    const { title, labels: wordings } = group[0]!;
    const isNew =
      title &&
      labels.every((label) => label.title !== title) &&
      tokens.every(({ face }) => face.title?.text !== title);
    const long = group.filter(({ path }) => lengthOf(path) >= TITLED);
    const shown = add([
      ...(isNew ? wordings.slice(0, 1) : []).flatMap((text) =>
        [false, true].map((mayCover) => along(long, { ...text, title }, mayCover)),
      ),
      ...wordings.flatMap((text) => [
        along(group, text, false),
        aside(group, text),
        along(group, text, true),
      ]),
    ]);
    // Between two arrows there is little room, and a cross needs its word only once.
    const others = group.filter((one) => isBare(one) && !one.isReplaced);
    if (shown)
      repeats.push(...others.map((one) => along([one], { text: shown.text, cells: shown.cells }, false)));
  }

  const tips = trails.flatMap((trail) => trailFootprints([trail]).slice(0, 2));
  const addNote = (id: string, text: string, anchors: readonly Point[]): void => {
    // The nearest free place may lie beyond a partition, so the search also starts from each side.
    const candidates = [0, ...(dividers.length > 0 ? [REACH.trail] : [])].flatMap((radius) =>
      anchors.flatMap((anchor) =>
        circlePoints({ at: anchor, radius }, radius ? 8 : 1).map((at) => ({
          id,
          anchor,
          cost: radius,
          ...at,
          ...sized({ text }),
        })),
      ),
    );
    const penalty = (box: Footprint): number =>
      anchors.some((anchor) => fractionUntil([anchor, box], dividers) === undefined) ? 0 : Infinity;
    add([lines, tips].map((avoided) => ({ candidates, reach: REACH.note, avoided, penalty })));
  };
  for (const { node, text, at } of notes) addNote(`${node} ${text}`, text, [at]);
  for (const remark of new Set(trails.flatMap((trail) => trail.remark ?? []))) {
    const own = trails.filter((trail) => trail.remark === remark);
    const faces = own.flatMap(
      ({ id }) =>
        tokens.find(({ crowd }) => crowd[0]!.id === id) ?? labels.find((label) => label.id === id) ?? [],
    );
    addNote(
      remark,
      remark,
      faces.length > 0 ? faces : own.map(({ path }) => poseAt(path, lengthOf(path) / 2).at),
    );
  }
  for (const repeat of repeats) add([repeat]);
  return labels;
}
