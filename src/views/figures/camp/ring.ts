/** Places the generals on an ellipse for a given scale and label arrangement. */
import type { NodeId } from '../../../engine/world.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { type Box, shifted, touch } from './box.ts';
import type { Detail, GeneralPlace, LabelPlacement } from './general-place.ts';

/** A scale and level of detail. */
export interface Measures {
  readonly detail: Detail;
  readonly scale: number;
}

/** Label sizes in px. */
const ROOMS: Readonly<
  Record<Detail, { readonly name: readonly [number, number]; readonly head: readonly [number, number] }>
> = {
  full: { name: [112, 42], head: [166, 68] },
  brief: { name: [104, 38], head: [130, 32] },
  bare: { name: [76, 34], head: [92, 28] },
  tiny: { name: [70, 31], head: [72, 20] },
  least: { name: [70, 31], head: [0, 0] },
  initials: { name: [44, 31], head: [0, 0] },
};

/** The general and the tent at scale 1, from the general's chest: towards the tent, away from it, up and down. */
export const SPRITE = { outer: 80, inner: 37, up: 64, down: 46 } as const;

/** The least gap between what belongs to two generals, px. */
const GAP = 5;

/** The boxes of a general whose chest is at the origin. */
function boxesOf(
  facing: 1 | -1,
  words: LabelPlacement,
  isLow: boolean,
  { detail, scale }: Measures,
): Pick<GeneralPlace, 'name' | 'head' | 'sprite'> {
  const [nameWidth, nameHeight] = ROOMS[detail].name;
  const [headWidth, headHeight] = ROOMS[detail].head;
  const [outer, inner] = [SPRITE.outer * scale, SPRITE.inner * scale];
  const [up, down] = [SPRITE.up * scale, SPRITE.down * scale];
  const sprite = {
    left: facing > 0 ? -inner : -outer,
    right: facing > 0 ? outer : inner,
    top: -up,
    bottom: down,
  };
  if (words === 'stacked') {
    const middle = (sprite.left + sprite.right) / 2;
    const across = (width: number) => ({ left: middle - width / 2, right: middle + width / 2 });
    const gap = headHeight > 0 ? 3 : 0;
    return {
      sprite,
      name: { ...across(nameWidth), top: down + 2, bottom: down + 2 + nameHeight },
      head: { ...across(headWidth), top: -up - gap - headHeight, bottom: -up - gap },
    };
  }
  const from = outer + (detail === 'initials' ? 2 : 6);
  const aside = (width: number) =>
    facing > 0 ? { left: from, right: from + width } : { left: -from - width, right: -from };
  if (words === 'split')
    return {
      sprite,
      head: { ...aside(headWidth), top: down - headHeight, bottom: down },
      name: { left: -inner - 6 - nameWidth, right: -inner - 6, top: down - nameHeight, bottom: down },
    };
  const top = (down - up - nameHeight - headHeight) / 2;
  // Roads reach the lower generals from above, so the shorter label goes on top.
  const [nameTop, headTop] = isLow ? [top, top + nameHeight] : [top + headHeight, top];
  return {
    sprite,
    head: { ...aside(headWidth), top: headTop, bottom: headTop + headHeight },
    name: { ...aside(nameWidth), top: nameTop, bottom: nameTop + nameHeight },
  };
}

type Boxes = ReturnType<typeof boxesOf>;

/** All of a general's boxes. */
export const allOf = ({ name, head, sprite }: Boxes): readonly Box[] => [sprite, name, head];

function hull(boxes: readonly Box[]): Box {
  return {
    left: Math.min(...boxes.map(({ left }) => left)),
    top: Math.min(...boxes.map(({ top }) => top)),
    right: Math.max(...boxes.map(({ right }) => right)),
    bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
  };
}

/** With more generals, the lowest one's neighbors leave no room on both its sides. */
const SPLIT_UP_TO = 6;

/** The minimum radius in px. */
const LEAST = 30;

/** The generals' angles around the city. */
const anglesOf = (n: number): readonly number[] =>
  Array.from({ length: n }, (_, i) => (n === 2 ? Math.PI * (1 - i) : (i / n) * 2 * Math.PI - Math.PI / 2));

/**
 * The largest ellipse that keeps these boxes in the frame; undefined if it is below the minimum radius,
 * unless `mustBe`.
 */
function ellipse(
  turns: readonly number[],
  extents: readonly Box[],
  frame: Box,
  mustBe: boolean,
): { readonly center: Point; readonly rx: number; readonly ry: number } | undefined {
  const x = (frame.left + frame.right) / 2;
  const sideways = turns.flatMap((turn, i) => {
    const reach = Math.abs(Math.cos(turn));
    const { left, right } = extents[i]!;
    const outer = Math.cos(turn) > 0 ? frame.right - x - right : x - frame.left + left;
    return reach < 0.01 ? [] : [outer / reach];
  });
  const maxWidth = Math.min(...sideways, (frame.right - frame.left) / 2);
  let best = { y: 0, ry: -1 };
  for (let y = frame.top + 20; y < frame.bottom; y += 5) {
    const room = turns.map((turn, i) => {
      const sine = Math.sin(turn);
      const { top, bottom } = extents[i]!;
      if (y + top < frame.top && sine > -0.01 && sine < 0.01) return -1;
      return sine < 0
        ? (y + top - frame.top) / Math.max(-sine, 0.001)
        : (frame.bottom - y - bottom) / Math.max(sine, 0.001);
    });
    const ry = Math.min(...room);
    if (ry > best.ry) best = { y, ry };
  }
  const rx = Math.min(maxWidth, best.ry * 2.7);
  const ry = Math.min(best.ry, rx * (mustBe ? 1.6 : 1.25));
  if (rx >= LEAST && ry >= LEAST) return { center: { x, y: best.y }, rx, ry };
  if (!mustBe) return undefined;
  const y = (frame.top + frame.bottom) / 2;
  return {
    center: { x, y },
    rx: Math.max(maxWidth, (frame.right - frame.left) * 0.23),
    ry: Math.max(LEAST, (frame.bottom - frame.top) * 0.36),
  };
}

/** Label arrangements to try, as functions of a general's angle. */
export const LABEL_ARRANGEMENTS: readonly ((turn: number) => LabelPlacement)[] = [
  (turn) => (Math.abs(Math.sin(turn)) < 0.72 ? 'stacked' : 'beside'),
  (turn) => (Math.sin(turn) > -0.9 ? 'stacked' : 'beside'),
  () => 'beside',
  () => 'stacked',
];

/** A candidate layout with its spacing, or undefined on overlap. Without `corners`, overlap is accepted. */
export function tryLayout(
  ids: readonly NodeId[],
  measures: Measures,
  words: (turn: number) => LabelPlacement,
  frame: Box,
  corners?: readonly Box[],
):
  | {
      readonly plots: readonly GeneralPlace[];
      readonly center: Point;
      readonly road: number;
      readonly worth: number;
    }
  | undefined {
  const turns = anglesOf(ids.length);
  // Roads leave the lowest general to both sides, and a column of labels would reach up into one.
  const placementAt = (turn: number): LabelPlacement =>
    words(turn) === 'beside' &&
    Math.sin(turn) > 0.99 &&
    ids.length <= SPLIT_UP_TO &&
    ROOMS[measures.detail].head[1] > 0
      ? 'split'
      : words(turn);
  const boxes = turns.map((turn) =>
    boxesOf(Math.cos(turn) > -0.01 ? 1 : -1, placementAt(turn), Math.sin(turn) > 0.5, measures),
  );
  const ring = ellipse(
    turns,
    boxes.map((one) => hull(allOf(one))),
    frame,
    corners === undefined,
  );
  if (!ring) return undefined;
  const plots = ids.map((id, i): GeneralPlace => {
    const turn = turns[i]!;
    const at = { x: ring.center.x + ring.rx * Math.cos(turn), y: ring.center.y + ring.ry * Math.sin(turn) };
    const { name, head, sprite } = boxes[i]!;
    return {
      id,
      index: i,
      at,
      scale: measures.scale,
      facing: Math.cos(turn) > -0.01 ? 1 : -1,
      words: placementAt(turn),
      name: shifted(name, at),
      head: shifted(head, at),
      sprite: shifted(sprite, at),
      crossed: false,
    };
  });
  const taken = plots.map(allOf);
  const isFree =
    !corners ||
    taken.every(
      (mine, i) =>
        mine.every((box) => corners.every((corner) => !touch(box, corner))) &&
        taken.slice(i + 1).every((theirs) => mine.every((a) => theirs.every((b) => !touch(a, b, GAP)))),
    );
  if (!isFree) return undefined;
  const gaps = plots.flatMap((a, i) =>
    plots.slice(i + 1).map((b) => Math.hypot(a.at.x - b.at.x, a.at.y - b.at.y)),
  );
  const road = Math.min(...gaps, Infinity) - 100 * measures.scale;
  return { plots, center: ring.center, road, worth: road + 0.2 * (ring.rx + ring.ry) };
}
