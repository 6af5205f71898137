/** Computes the ballots of the board: a column for each, the acceptors' promises across them, and the lines of adoption. Lengths are in px. */
import type { LedgerRow } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { clamp } from '../../ui/clamp.ts';
import { type Hue, hueOfEpoch } from '../drawing/epoch.ts';
import type { Point } from '../drawing/geometry.ts';
import {
  type BallotRequest,
  columnShape,
  type ColumnShape,
  firstThatFits,
  promisedBy,
} from './column-shape.ts';
import { type BallotColumn, columnsOf, gapOf, isStored } from './columns.ts';
import { feetOf, type FootShape } from './feet.ts';
import { type BallotFrame, BARE_HEAD, cellHeight, promiseRoom, proposalLevel, rowMiddle } from './frame.ts';
import { partOf, type QuorumShape, quorumShapes } from './quorums.ts';

/** A bar over the ballots that an acceptor rejects, which ends in a post. */
export interface PromiseShape {
  readonly node: NodeId;
  readonly y: number;
  readonly width: number;
  /** How much of it lies over lower ballots. */
  readonly closed: number;
  readonly hue: Hue;
  readonly label: string;
  readonly isUnheard: boolean;
}

export interface BallotsDisplay {
  readonly frame: BallotFrame;
  readonly bottom: number;
  /** Where the last column ends. */
  readonly right: number;
  readonly barHeight: number;
  readonly columns: readonly ColumnShape[];
  readonly feet: readonly FootShape[];
  readonly promises: readonly PromiseShape[];
  /** Those of the request that belong to a phase in sight. */
  readonly quorums: readonly QuorumShape[];
  /** From a reported vote to the proposal that adopts or ignores it. */
  readonly adoptions: readonly { readonly path: readonly Point[]; readonly isIgnored: boolean }[];
}

export function ballotsDisplay(request: BallotRequest): BallotsDisplay {
  const { ledger, frame, word, firstEpoch, unheard = [], quorums = [] } = request;
  const awaited: LedgerRow = { epoch: { word, number: -1 }, by: '', cells: [], says: '', chosen: false };
  const ballots = ledger.rows.length > 0 ? ledger.rows.toReversed() : [awaited];
  const room = frame.right - frame.left;
  const parts = quorums.flatMap((one) => partOf(one, ledger) ?? []);
  const arranged = (phases: number): readonly BallotColumn[] =>
    columnsOf(ballots, phases, frame.left, room, parts);
  const usual = arranged(frame.head === BARE_HEAD ? 0 : (ledger.phases?.length ?? 1));
  const hidesVotes = usual.some(({ kind, ballots: folded }) => kind === 'folded' && folded.some(isStored));
  const columns = request.keepsVotes && hidesVotes ? arranged(0) : usual;
  const shapes = columns.map((column) => columnShape(column, request));
  const indexOf = (number: number | undefined): number =>
    columns.findLastIndex((column) => column.ballots.some(({ epoch }) => epoch.number === number));

  const promises = ledger.columns.flatMap((node, row): readonly PromiseShape[] => {
    const number = promisedBy(node, row, ledger);
    const at = indexOf(number);
    const column = columns[at];
    if (!column) return [];
    const isMarked = shapes[at]!.votes.some(
      (vote) => vote.node === node && vote.kind !== 'counted' && vote.x < column.width / 2 + 1,
    );
    const before = promiseRoom(column, ledger);
    const reach = before > 0 ? before - 6 : isMarked || column.kind === 'open' ? 0 : column.width / 2 + 6;
    const label = isMarked
      ? ''
      : firstThatFits([`promised ${number}`, String(number)], reach - (before > 0 ? 4 : 6));
    const lowest = shapes.find((shape) => shape.number === number) ?? column;
    const { epoch } = column.ballots.find((one) => one.epoch.number === number)!;
    return [
      {
        ...{ node, label, y: rowMiddle(frame, row), isUnheard: unheard.includes(node) },
        width: column.left + reach - frame.start,
        closed: lowest === shapes[0] ? 0 : lowest.left - frame.start,
        hue: hueOfEpoch(epoch, firstEpoch),
      },
    ];
  });

  const adoptions = columns.flatMap(({ kind, ballots: [ballot], left }, i) => {
    const report = kind === 'open' ? ballot!.proposal?.report : undefined;
    const source = report && shapes[indexOf(report.ballot)];
    if (!report || !source || source.kind === 'folded') return [];
    const height = cellHeight(frame);
    const start = {
      x: source.left + source.x,
      y: rowMiddle(frame, ledger.columns.indexOf(report.node)) - height / 2,
    };
    // The line runs above the row and between two columns, so it covers nothing.
    const [level, gutter] = [start.y - clamp((frame.rowHeight - height) / 2, 2, 14), left - gapOf(room) / 2];
    const end = { x: left + shapes[i]!.x - shapes[i]!.cellWidth / 2 - 1, y: proposalLevel(frame) + 7 };
    const path = [start, { ...start, y: level }, { x: gutter, y: level }, { x: gutter, y: end.y }, end];
    return [{ path, isIgnored: report.isIgnored }];
  });

  const named = quorumShapes(quorums, ledger, frame, columns);
  const last = columns.at(-1)!;
  return {
    ...{ frame, promises, adoptions, quorums: named, columns: shapes },
    // The labels of quorums take the line of the counts, and an open question hides those.
    feet: feetOf(
      columns.flatMap(({ ballots: [ballot] }, i) =>
        named.length > 0 || (request.seenChosen && !shapes[i]!.outcome)
          ? []
          : [[ballot!, shapes[i]!] as const],
      ),
      ledger,
      frame.right + 2,
    ),
    bottom: frame.top + frame.head + ledger.columns.length * frame.rowHeight,
    right: last.left + last.width,
    barHeight: Math.min(22, cellHeight(frame) - 4),
  };
}
