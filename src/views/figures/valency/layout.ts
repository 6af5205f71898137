/** Lays out the cube of initial configurations and the processes, in CSS px. */
import type { NodeId } from '../../../engine/world.ts';
import { between, direction, moved, type Point } from '../../shared/drawing/geometry.ts';
import type { Size } from '../../shared/drawing/size.ts';
import { clamp } from '../../ui/clamp.ts';

export interface ValencyLayout extends Size {
  /** One corner per initial configuration. */
  readonly corners: readonly Point[];
  readonly corner: number;
  /** Pairs of corners that differ in one input. */
  readonly edges: readonly (readonly [a: Point, b: Point])[];
  readonly people: ReadonlyMap<NodeId, Point>;
  readonly person: number;
  /** The divider between the cube and the processes. */
  readonly fold: readonly [Point, Point];
  /** There is room for a triangle of processes. Otherwise they form a row, each below its pending messages. */
  readonly isRoomy: boolean;
}

/** The width in px from which both parts fit side by side. */
const SIDE_BY_SIDE_WIDTH = 600;
/** Space for the caption and the gap above the footer. */
const HEAD = 44;
const GAP = 12;
/** In a small figure, the height of a process or message with its margin. */
const STACKED = 36;
/** From a path to its message, so that a message and its label clear the one that goes the other way. */
const ASIDE = 23;

/** Beside a process: its highlight, and a margin. */
const HALO = 16;

/** Half the width that a corner's valency needs, as in view.css. */
const WORD = 31;

/** Relative heights of the corners with one or two inputs of 1. */
const ROWS = [0.06, 0.5, 0.94] as const;

/** Whether the cube and the processes are side by side. */
export const isSideBySide = ({ width }: Size): boolean => width >= SIDE_BY_SIDE_WIDTH;

/**
 * `foot` is the footer's height. `starts` lists the initial configurations; if it is empty there is no cube.
 */
export function valencyLayout(
  size: Size,
  foot: number,
  ids: readonly NodeId[],
  starts: readonly (readonly string[])[],
): ValencyLayout {
  const { width, height } = size;
  const abreast = isSideBySide(size);
  const head = abreast ? HEAD : 6;
  const low = height - foot - GAP;
  const divide = Math.min(head + (low - head) * 0.44, low - 3 * STACKED - 2 * GAP);
  const area = abreast
    ? { left: width * 0.505 + HALO, right: width - HALO, top: head + 6, bottom: low - HALO / 2 }
    : { left: 16, right: width - 16, top: divide + 12, bottom: low };
  const person = clamp(Math.min((area.right - area.left) / 7.4, (area.bottom - area.top) / 5), 24, 44);
  const isRoomy = person >= 34;
  const cube = abreast
    ? { left: 14, right: width * 0.49, top: head, bottom: low }
    : { left: 10, right: width - 10, top: head, bottom: divide };
  const [wide, tall] = [cube.right - cube.left, cube.bottom - cube.top];
  const corner = clamp(Math.min(wide / 11, tall / 7.4), 15, 33);
  const side = Math.max(corner, WORD);
  const inner = (x: number, y: number): Point => ({
    x: cube.left + side + (wide - 2 * side) * x,
    y: cube.top + corner + (tall - 2 * corner) * y,
  });
  const onesIn = (says: readonly string[]): number => says.filter((one) => one === '1').length;
  const corners = starts.map((says) => {
    const ones = onesIn(says);
    const peers = starts.filter((other) => onesIn(other) === ones);
    return inner(ones / 3, peers.length === 1 ? 0.5 : ROWS[peers.indexOf(says)]!);
  });
  const edges = starts.flatMap((a, i) =>
    starts.flatMap((b, j) =>
      j > i && a.filter((one, k) => one !== b[k]).length === 1 ? [[corners[i]!, corners[j]!] as const] : [],
    ),
  );

  const place = (x: number, y: number): Point => ({
    x: area.left + person + (area.right - area.left - 2 * person) * x,
    y: area.top + person + (area.bottom - area.top - 2 * person) * y,
  });
  const column = (area.right - area.left + 2 * GAP) / 3;
  const places = isRoomy
    ? [place(0, 0), place(1, 0), place(0.5, 1)]
    : [0.5, 1.5, 2.5].map((i) => ({ x: area.left - GAP + i * column, y: area.bottom - STACKED / 2 }));
  return {
    width,
    height,
    corners,
    corner,
    edges,
    people: new Map(ids.map((id, i) => [id, places[i % places.length]!])),
    person,
    fold: abreast
      ? [
          { x: width * 0.505, y: head },
          { x: width * 0.505, y: low },
        ]
      : [
          { x: 16, y: area.top - 5 },
          { x: width - 16, y: area.top - 5 },
        ],
    isRoomy,
  };
}

/** A pending message's position, near its receiver and right of its path, and its arrow. */
export function messagePlace(
  { people, person, isRoomy }: ValencyLayout,
  from: NodeId,
  to: NodeId,
): { readonly place: Point; readonly arrow: readonly [Point, Point] } {
  const [a, b] = [people.get(from)!, people.get(to)!];
  if (!isRoomy) {
    const above = (rows: number, more: number): Point => ({ x: b.x, y: b.y - rows * STACKED - more });
    const rank = [...people.keys()].filter((id) => id !== to).indexOf(from);
    return { place: above(2 - rank, GAP), arrow: [above(1, GAP), above(0.5, 1)] };
  }
  const on = direction(a, b);
  const aside = { x: -on.y, y: on.x };
  const place = moved(between(a, b, 0.6), aside, ASIDE);
  const towards = direction(place, b);
  return {
    place,
    // Leave room for the label below the message.
    arrow: [moved(place, towards, towards.y > 0.3 ? 42 : 28), moved(b, towards, -person - 6)],
  };
}
