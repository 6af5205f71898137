/** Where the rows and the parts of a ballot's column are. Lengths are in px. */
import type { Ledger } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { clamp } from '../../ui/clamp.ts';
import { stretchesOf } from '../partition/row-cuts.ts';
import type { BallotColumn } from './columns.ts';

/** The heights of a column's head, with the numbers of its phases, without them and with only its own number, and of its foot. */
export const [HEAD, LOW_HEAD, BARE_HEAD, FOOT] = [112, 82, 21, 20];

/** The room of the ballots. Each acceptor has a row of the same height below the heads. */
export interface BallotFrame {
  readonly left: number;
  readonly right: number;
  /** Where the heads begin. */
  readonly top: number;
  readonly head: number;
  readonly rowHeight: number;
  /** Where a promise begins, at its acceptor. */
  readonly start: number;
}

export const rowMiddle = ({ top, head, rowHeight }: BallotFrame, row: number): number =>
  top + head + (row + 0.5) * rowHeight;
export const cellHeight = ({ rowHeight }: BallotFrame): number =>
  Math.round(Math.min(rowHeight - 3, clamp(0.6 * rowHeight, 20, 54)));
/** The middle of the line of the heads that has the proposals. */
export const proposalLevel = ({ top, head }: BallotFrame): number => top + head - (head < HEAD ? 14 : 18);

/** The width of the part of a column that is for promises. */
export const promiseRoom = ({ kind, width }: BallotColumn, { phases = [] }: Ledger): number =>
  kind === 'open' && phases.length > 1 ? Math.round(0.52 * width) : 0;

export interface RowSpan {
  readonly top: number;
  readonly height: number;
}

/** One around each stretch of these acceptors' rows, `margin` from their cells. */
export function outlinesOf(
  members: readonly NodeId[],
  { columns }: Ledger,
  frame: BallotFrame,
  margin: number,
): readonly RowSpan[] {
  const outer = Math.min(frame.rowHeight - 1, cellHeight(frame) + 2 * margin);
  return stretchesOf(columns.flatMap((id, row) => (members.includes(id) ? row : []))).map(
    ([first, last]) => ({
      top: rowMiddle(frame, first) - outer / 2,
      height: (last - first) * frame.rowHeight + outer,
    }),
  );
}
