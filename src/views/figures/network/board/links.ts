/** The links of the board that are broken, slow or selected. Those of one acceptor share its row's last lane. */
import type { NodeId, World } from '../../../../engine/world.ts';
import type { Point } from '../../../shared/drawing/geometry.ts';
import type { Selection } from '../../../shared/input/selection.ts';
import { type LinkState, linkStateOf } from '../link-state.ts';
import { type BoardLayout, levelOf } from './layout.ts';
import { type LaneAddress, waysOf } from './ways.ts';

export interface BoardLink extends LinkState {
  readonly isSelected: boolean;
  readonly path: readonly Point[];
  /** The piece of it that shows the gap. */
  readonly gap: readonly Point[];
}

export interface LinkLane {
  readonly row: number;
  readonly links: readonly BoardLink[];
  readonly addresses: readonly LaneAddress[];
}

/** The length of the piece with the gap, in px. */
const GAP = 30;

/** `groups` are the sides of a partition, which explain the cuts between the nodes above the lanes. */
export function linkLanes(
  world: World,
  layout: BoardLayout,
  groups: readonly (readonly NodeId[])[],
  selection: Selection | undefined,
): readonly LinkLane[] {
  const { ring, aside, laneRooms, ends, frame } = layout;
  if (ends === 'none') return [];
  const selected = selection?.kind === 'link' ? [selection.from, selection.to] : [];
  const stateOf = (from: NodeId, to: NodeId): Omit<BoardLink, 'path' | 'gap'> => ({
    ...linkStateOf(world, from, to),
    isSelected: selected.includes(from) && selected.includes(to),
  });
  const isMarked = ({ cut, isSlow, isSelected }: ReturnType<typeof stateOf>): boolean =>
    cut !== 'none' || isSlow || isSelected;
  const amongOthers = aside
    .flatMap((from, i) => aside.slice(i + 1).map((to) => stateOf(from, to)))
    .filter(
      (link) =>
        isMarked(link) &&
        (link.isSelected || groups.some((group) => group.includes(link.from) && group.includes(link.to))),
    );
  const byRow = [
    ...ring.map((acceptor) => aside.map((other) => stateOf(other, acceptor)).filter(isMarked)),
    amongOthers.filter(
      ({ from }) => from === (amongOthers.find(({ isSelected }) => isSelected) ?? amongOthers[0]!).from,
    ),
  ];
  return byRow.flatMap((links, row) => {
    if (links.length === 0) return [];
    const { count, middle } = laneRooms[row]!;
    // A row with one lane needs it for its messages.
    const y =
      count > 1 || row === ring.length ? levelOf(layout, row, count - 1) : middle + frame.rowHeight / 2 - 4;
    const { paths, addresses, stretch } = waysOf(layout, row, y, links);
    const gapOf = ([start]: readonly Point[]): readonly Point[] => {
      const x = ends === 'stems' && row < ring.length ? start!.x + 3 : (stretch[0] + stretch[1] - GAP) / 2;
      return [x, x + GAP].map((end) => ({ x: end, y }));
    };
    return {
      row,
      addresses,
      links: links.map((link, i) => ({ ...link, path: paths[i]!, gap: gapOf(paths[i]!) })),
    };
  });
}
