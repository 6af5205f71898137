/** The line of a lane between its two nodes, and the names at its ends. Lengths are in px. */
import type { Message, NodeId } from '../../../../engine/world.ts';
import { direction, moved, type Point } from '../../../shared/drawing/geometry.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import type { BoardLayout } from './layout.ts';

type Ends = Pick<Message, 'from' | 'to'>;

/** A node's name, where a lane ends far from it. `x` is its right edge. */
export interface LaneAddress extends Point {
  readonly text: string;
}

export interface LaneWays {
  /** From each sender to its receiver. */
  readonly paths: readonly (readonly Point[])[];
  readonly addresses: readonly LaneAddress[];
  /** Where a token may stand. */
  readonly stretch: readonly [left: number, right: number];
  readonly isLeftward: boolean;
}

const widthOf = (text: string): number => Math.ceil(textWidth(text, 'sans-measured', 12));
const namesOf = (ids: readonly NodeId[]): string => {
  const all = [...new Set(ids)].sort();
  return all.length > 2 ? `${all[0]} +${all.length - 1}` : all.join(' ');
};

/** The ways of the messages or links that share the lane at height `y`. They all run in the same direction. */
export function waysOf(layout: BoardLayout, row: number, y: number, links: readonly Ends[]): LaneWays {
  const { ring, places, ends, stretch } = layout;
  const acceptor = ring[row];
  if (acceptor === undefined) {
    const [senders, receivers] = [namesOf(links.map(({ from }) => from)), namesOf(links.map(({ to }) => to))];
    const [left, right] = [
      Math.max(stretch[0] - 10, widthOf(senders) + 6),
      layout.frame.start - widthOf(receivers) - 6,
    ];
    return {
      paths: links.map(() => [
        { x: left, y },
        { x: right, y },
      ]),
      addresses: [
        { text: senders, x: left - 3, y },
        { text: receivers, x: layout.frame.start, y },
      ],
      stretch: [left + 2, right - 10],
      isLeftward: false,
    };
  }
  const isLeftward = links[0]!.from === acceptor;
  const others = links.map(({ from, to }) => (isLeftward ? to : from));
  const { at, radius } = places.get(acceptor)!;
  // An outer lane bends toward its acceptor, so that it cannot seem to belong to the next row.
  const bend = { x: stretch[1] + 2, y };
  const tail =
    Math.abs(y - at.y) < 0.65 * radius
      ? [{ x: at.x - Math.max(13, radius) - 1, y }]
      : [bend, moved(at, direction(at, bend), Math.max(13, radius) + 1)];
  const names = namesOf(others);
  const xOf = (id: NodeId): number => (ends === 'stems' ? places.get(id)!.at.x : widthOf(names) + 5);
  const paths = others.map((id) => [{ x: xOf(id), y }, ...tail]);
  return {
    paths: isLeftward ? paths.map((path) => path.toReversed()) : paths,
    addresses:
      ends === 'stems'
        ? [...new Set(others)].map((text) => ({ text, x: xOf(text) - 3, y }))
        : [{ text: names, x: widthOf(names) + 5, y }],
    stretch:
      ends === 'stems'
        ? stretch
        : isLeftward
          ? [xOf(names) + 9, stretch[1] + 7]
          : [xOf(names) + 2, stretch[1]],
    isLeftward,
  };
}
