/** The quorums that a lesson names, each outlined in the phase that its messages belong to. Lengths are in px. */
import type { Ledger, ViewModel } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { MessageRecord } from '../../../simulator/timeline/messages.ts';
import type { NamedQuorum } from '../../../simulator/timeline/subject.ts';
import { sameShape } from '../drawing/memo.ts';
import { textWidth } from '../drawing/text-width.ts';
import { stacked } from '../logs/stack.ts';
import type { BallotColumn, NamedPart } from './columns.ts';
import { type BallotFrame, type RowSpan, outlinesOf, promiseRoom } from './frame.ts';

export interface BallotQuorum extends NamedQuorum {
  /** The messages that it counts: their type, and the `epoch` of their display. */
  readonly sent?: { readonly type: string; readonly epoch: number } | undefined;
}

/** Of the ballots that a quorum's messages belong to, it takes the latest in which the most members have sent one. */
export function withBallot(
  quorum: NamedQuorum,
  records: readonly MessageRecord[],
  viewModel: ViewModel,
): BallotQuorum {
  const all = records.flatMap(({ message, sent }) => {
    const epoch = quorum.messages?.includes(message.id)
      ? viewModel.messageDisplay(message, sent.world).epoch
      : undefined;
    return epoch === undefined ? [] : { from: message.from, sent: { type: message.body.type, epoch } };
  });
  const sendersIn = ({ sent: { epoch } }: (typeof all)[number]): number =>
    new Set(all.flatMap(({ from, sent }) => (sent.epoch === epoch ? from : []))).size;
  return { ...quorum, sent: all.toSorted((a, b) => sendersIn(a) - sendersIn(b)).at(-1)?.sent };
}

export interface QuorumShape {
  readonly members: readonly NodeId[];
  readonly tone: 'accent' | 'second';
  readonly isPartial: boolean;
  /** It goes around another quorum of the same phase. */
  readonly isOuter: boolean;
  readonly left: number;
  readonly width: number;
  readonly outlines: readonly RowSpan[];
  readonly label: string;
  /** The middle of its label, below the rows. */
  readonly labelAt: number;
}

export function partOf({ sent }: BallotQuorum, { rows, phases = [] }: Ledger): NamedPart | undefined {
  const ballot = rows.find(({ epoch }) => (epoch.hue ?? epoch.number) === sent?.epoch);
  const phase = phases.findIndex(({ reply }) => reply === sent?.type);
  return ballot && phase >= 0 ? { ballot, phase } : undefined;
}

/** There are none unless all can be drawn, because they are meant to be compared. */
export function quorumShapes(
  quorums: readonly BallotQuorum[],
  ledger: Ledger,
  frame: BallotFrame,
  columns: readonly BallotColumn[],
): readonly QuorumShape[] {
  const shapes = quorums.flatMap((quorum, i) => {
    const part = partOf(quorum, ledger);
    const column = part && columns.find(({ ballots }) => ballots.includes(part.ballot));
    const isLast = part?.phase === (ledger.phases?.length ?? 0) - 1;
    if (!column || column.kind === 'folded' || (column.kind === 'narrow' && !isLast)) return [];
    const { members, label = 'quorum', isPartial = false } = quorum;
    const before = promiseRoom(column, ledger);
    const [left, width] = isLast ? [column.left + before, column.width - before] : [column.left, before + 1];
    const outlines = outlinesOf(members, ledger, frame, 9);
    const tone = i % 2 ? ('second' as const) : ('accent' as const);
    const span = { y: left + width / 2, height: textWidth(label, 'sans-measured', 13) + 12 };
    const isOuter = quorums.slice(0, i).some(({ sent }) => sameShape(sent, quorum.sent));
    return { members, label, isPartial, isOuter, tone, outlines, left, width, ...span };
  });
  return shapes.length < quorums.length
    ? []
    : stacked(shapes, 0, frame.right + 6).map(({ y, height: _, ...shape }) => ({ ...shape, labelAt: y }));
}
