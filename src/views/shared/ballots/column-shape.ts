/** One column of the board as shapes: its head, and what each acceptor did in its ballot. Lengths are in px. */
import type { Ledger, LedgerCell, LedgerRow } from '../../../engine/view-model.ts';
import { capitalized } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import { clamp } from '../../ui/clamp.ts';
import { type Hue, hueOfEpoch, NEUTRAL } from '../drawing/epoch.ts';
import type { Point } from '../drawing/geometry.ts';
import { textWidth } from '../drawing/text-width.ts';
import { cellIn, type CellShape } from '../value/cell-shape.ts';
import { type BallotColumn, votersOf } from './columns.ts';
import {
  type BallotFrame,
  BARE_HEAD,
  cellHeight,
  HEAD,
  type RowSpan,
  outlinesOf,
  promiseRoom,
  rowMiddle,
} from './frame.ts';
import type { BallotQuorum } from './quorums.ts';

export interface BallotRequest {
  readonly ledger: Ledger;
  readonly frame: BallotFrame;
  /** What the protocol calls a ballot. */
  readonly word: string;
  readonly firstEpoch: number | undefined;
  /** While a question is open, no votes are counted, and only these ballots are outlined as chosen. */
  readonly seenChosen?: readonly number[] | undefined;
  /** The rows that the picture's viewpoint has not heard from. */
  readonly unheard?: readonly NodeId[] | undefined;
  /** The reader must see what every acceptor stores, even if no ballot can then be open. */
  readonly keepsVotes?: boolean;
  /** The quorums that the picture is about. */
  readonly quorums?: readonly BallotQuorum[];
}

/** Within a column, `x` counts from its left edge, and `y` from the top of the picture. */
export interface BallotMark extends Point {
  readonly node: NodeId;
  readonly kind: 'stored' | 'overwritten' | 'forgotten' | 'rejected' | 'counted' | 'reported';
  readonly cell?: CellShape;
  /** What it told the proposer, where no promise shows that it was asked. */
  readonly report?: readonly string[];
  readonly isUnheard: boolean;
}

export interface PhaseShape {
  readonly number: string;
  readonly request: string;
  /** Empty if only the dots fit. */
  readonly reply: string;
  readonly state: 'current' | 'reached' | 'ahead';
  readonly tally: { readonly had: number; readonly needed: number } | undefined;
}

export interface ColumnShape extends Omit<BallotColumn, 'ballots'> {
  /** Its number, and a mark for each ballot before it that has the same. */
  readonly key: string;
  readonly number: number;
  readonly hue: Hue;
  readonly title: string;
  readonly by: string;
  readonly phases: readonly PhaseShape[];
  /** The middle and the width of its cells. */
  readonly x: number;
  readonly cellWidth: number;
  readonly proposal:
    | { readonly cell: CellShape; readonly why: string; readonly isIgnored: boolean }
    | undefined;
  readonly votes: readonly BallotMark[];
  readonly outcome: 'chosen' | 'violation' | undefined;
  /** One around each stretch of the rows that chose the value. */
  readonly outlines: readonly RowSpan[];
}

/** The least heights that hold one line of the smallest text, and two. A lower cell is filled by its text. */
const [LINE, TWO_LINES] = [17, 34];

const measure = (text: string): number => textWidth(text, 'sans-measured', 12);
export const firstThatFits = (texts: readonly string[], room: number): string =>
  texts.find((text) => measure(text) <= room) ?? '';

export const promisedBy = (node: NodeId, row: number, { promised, rows }: Ledger): number | undefined =>
  promised
    ? promised[node]
    : rows.find(({ cells }) => /promised|accepted/.test(cells[row]!.state) && !cells[row]!.forgotten)?.epoch
        .number;

function phasesOf(column: BallotColumn, ledger: Ledger): readonly PhaseShape[] {
  const { kind, ballots, width } = column;
  const [ballot] = ballots as [LedgerRow];
  const { phases = [] } = ledger;
  const all = phases.map(({ request, reply }, i): PhaseShape => {
    const replies = ballot.replies?.[i];
    const dots = 9 * Math.max(replies?.needed ?? 0, ...(ballot.replies ?? []).map(({ needed }) => needed));
    const room = kind === 'open' ? width / phases.length : width;
    const isReached = ballot.by !== '' && (i === 0 || ballot.proposal !== undefined);
    return {
      number: phases.length > 1 && kind === 'open' ? `Phase ${i + 1}` : '',
      request: measure(request) <= room + (kind === 'open' ? 3 : -5) ? request : '',
      reply: replies && phases.every((one) => 0.94 * measure(one.reply) + dots <= room) ? reply : '',
      state: replies?.isAwaited ? 'current' : isReached ? 'reached' : 'ahead',
      tally:
        replies && dots <= room
          ? { had: Math.min(replies.had.length, replies.needed), needed: replies.needed }
          : undefined,
    };
  });
  return kind === 'open' ? all : all.filter(({ state, request }) => state === 'current' && request !== '');
}

export function columnShape(column: BallotColumn, request: BallotRequest): ColumnShape {
  const { ledger, frame, word, firstEpoch, seenChosen, unheard = [] } = request;
  const { kind, ballots, left, width } = column;
  const ballot = ballots[0]!;
  const { epoch, by, cells, proposal, replies } = ballot;
  const { number } = epoch;
  const before = promiseRoom(column, ledger);
  const x = (before + width) / 2;
  const cellWidth = Math.floor(Math.min(76, width - before - clamp(0.5 * (width - before) - 14, 2, 18)));
  const twins = ledger.rows
    .slice(ledger.rows.indexOf(ballot) + 1)
    .filter((one) => one.epoch.number === number);
  const plain = {
    key: `${number}${'+'.repeat(twins.length)}`,
    kind,
    left,
    width,
    number,
    x,
    cellWidth,
    hue: by ? hueOfEpoch(epoch, firstEpoch) : NEUTRAL,
  };
  if (kind === 'folded') {
    const range = [...new Set([number, ballots.at(-1)!.epoch.number])].join('–');
    const title = firstThatFits([range, '…'], width + 6);
    return {
      ...plain,
      title,
      by: '',
      phases: [],
      proposal: undefined,
      votes: [],
      outcome: undefined,
      outlines: [],
    };
  }
  const cellOf = (text: string, height: number, fontSize: number): CellShape => ({
    ...cellIn(
      { text },
      { width: cellWidth - (cellWidth > 34 ? 5 : 0), height: Math.max(LINE, height) },
      { fontSize },
    ),
    width: cellWidth,
    height,
    hue: plain.hue,
  });
  const height = cellHeight(frame);
  const isLatest = ledger.rows.find((one) => one.epoch.number === number) === ballot;
  const counted = before > 0 ? (proposal?.heard ?? replies?.[0]?.had ?? []) : [];
  const votes = cells.flatMap(
    (
      { node, state, value = '', report = 'none', forgotten, isOverwritten }: LedgerCell,
      row,
    ): BallotMark[] => {
      const place = { node, x, y: rowMiddle(frame, row), isUnheard: unheard.includes(node) };
      const promised = promisedBy(node, row, ledger);
      const isCounted = isLatest && counted.includes(node);
      const dot: BallotMark[] = [
        ...(isCounted && promised === number ? [{ ...place, kind: 'counted' as const, x: before - 6 }] : []),
        ...(isCounted && ledger.promised && promised === undefined
          ? [
              {
                ...place,
                kind: 'reported' as const,
                x: before / 2,
                report: frame.rowHeight < TWO_LINES ? [report] : ['reported', report],
              },
            ]
          : []),
      ];
      if (state === 'refused')
        return [...dot, { ...place, kind: 'rejected', x: proposal || !before ? x : before / 2 }];
      if (state !== 'accepted') return dot;
      const cell = cellOf(value, height, isOverwritten ? 17 : 22);
      if (forgotten) return [...dot, { ...place, kind: 'forgotten', cell: { ...cell, marks: ['deleted'] } }];
      return [...dot, { ...place, kind: isOverwritten ? 'overwritten' : 'stored', cell }];
    },
  );
  const voters = votersOf(ballot);
  const isChosen = ballot.chosen && (seenChosen?.includes(number) ?? true);
  const outcome = isChosen ? (ballot.violates ? 'violation' : 'chosen') : undefined;
  const isIgnored = proposal?.report?.isIgnored === true;
  return {
    ...{ ...plain, votes, outcome },
    title:
      kind === 'narrow' ? by && String(number) : by ? `${capitalized(word)} ${number}` : `No ${word} yet`,
    by: frame.head === BARE_HEAD ? '' : by,
    phases: frame.head === BARE_HEAD ? [] : phasesOf(column, ledger),
    proposal:
      proposal && kind === 'open'
        ? {
            cell: cellOf(proposal.value, frame.head < HEAD ? 20 : 24, 15),
            why: before === 0 ? '' : !proposal.report ? 'its own' : isIgnored ? 'ignores' : 'adopts',
            isIgnored,
          }
        : undefined,
    outlines: isChosen ? outlinesOf(voters, ledger, frame, 6) : [],
  };
}
