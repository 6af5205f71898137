/** Divides the board's width among the ballots. The newest are open, older ones are narrow, and the rest are folded. Lengths are in px. */
import type { LedgerRow } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { clamp } from '../../ui/clamp.ts';
import { textWidth } from '../drawing/text-width.ts';

export interface BallotColumn {
  readonly kind: 'open' | 'narrow' | 'folded';
  /** One ballot, or those that are folded, in ascending order. */
  readonly ballots: readonly LedgerRow[];
  readonly left: number;
  readonly width: number;
}

/** A phase of a ballot that the picture is about. Only an open column shows the first of two. */
export interface NamedPart {
  readonly ballot: LedgerRow;
  readonly phase: number;
}

/** A column by the indexes of its ballots. */
interface Span extends Pick<BallotColumn, 'kind' | 'width'> {
  readonly from: number;
  readonly to: number;
}

/** The least widths: of each phase in an open column, of a narrow one with votes and without, and of a fold. */
const ROOMY = { phase: 76, voted: 40, empty: 28, fold: 24, gap: 6 };
const TIGHT = { phase: 49, voted: 30, empty: 20, fold: 7, gap: 2 };
/** What a phase and a narrow column may grow to. */
const [WIDEST_PHASE, WIDEST_NARROW] = [96, 64];
/** No room holds more columns than this. */
const MOST = 14;
/** So many ballots below the highest may still have messages on their way. */
const RECENT = 2;

export const gapOf = (room: number): number => widthsFor(room).gap;
const widthsFor = (room: number): typeof ROOMY => (room < 320 ? TIGHT : ROOMY);

const votesIn = ({ cells }: LedgerRow): LedgerRow['cells'] =>
  cells.filter(({ state }) => state === 'accepted');

/** Whether an acceptor still stores its vote in this ballot. */
export const isStored = (ballot: LedgerRow): boolean =>
  votesIn(ballot).some(({ isOverwritten }) => !isOverwritten);

/** The acceptors that accepted a ballot's leading value. */
export const votersOf = (ballot: LedgerRow): readonly NodeId[] =>
  ballot.voters ?? votesIn(ballot).map(({ node }) => node);

/** The indexes of the ballots that deserve a column beside the open one at `focus`, the most deserving first. */
function byImportance(
  ballots: readonly LedgerRow[],
  named: readonly NamedPart[],
  focus: number,
): readonly number[] {
  const adopted = ballots[focus]!.proposal?.report?.ballot;
  const firstChoice = ballots.findIndex(({ chosen }) => chosen);
  const firstViolation = ballots.findIndex(({ violates }) => violates);
  const rankOf = (ballot: LedgerRow, i: number): number =>
    [
      i >= ballots.length - 1 - RECENT,
      votesIn(ballot).length > 0,
      ballot.replies?.some(({ isAwaited }) => isAwaited) === true,
      ballot.chosen || isStored(ballot),
      ballot.epoch.number === adopted,
      i === firstChoice || i === firstViolation,
      named.some((part) => part.ballot === ballot),
    ].lastIndexOf(true);
  const ranked = ballots.flatMap((ballot, i) => (i === focus ? [] : { i, rank: rankOf(ballot, i) }));
  // A fold of one ballot would save nothing.
  const foldsStale = ranked.filter(({ rank }) => rank < 0).length > 1;
  return ranked
    .filter(({ rank }) => rank >= 0 || !foldsStale)
    .sort((a, b) => b.rank - a.rank || b.i - a.i)
    .slice(0, MOST)
    .map(({ i }) => i);
}

/** `ballots` are in ascending order, and there is at least one. Without `phases`, none is open. */
export function columnsOf(
  ballots: readonly LedgerRow[],
  phases: number,
  start: number,
  room: number,
  named: readonly NamedPart[],
): readonly BallotColumn[] {
  const least = widthsFor(room);
  const opened = named.flatMap(({ ballot, phase }) => (phase < phases - 1 ? ballots.indexOf(ballot) : []));
  const focus = opened.length > 0 ? Math.max(...opened) : ballots.length - 1;
  // One open column must not take the room of all the others.
  const isCramped = phases === 0 || (ballots.length > 1 && room < phases * least.phase + least.voted);
  const kinds = new Map<number, BallotColumn['kind']>([[focus, isCramped ? 'narrow' : 'open']]);
  const widthOf = (kind: BallotColumn['kind'], ballot: LedgerRow): number => {
    const number = textWidth(String(ballot.epoch.number), 'sans-measured', 13);
    if (kind === 'open') return Math.max(phases * least.phase, number + 84);
    return Math.max(number + 2, votesIn(ballot).length > 0 ? least.voted : least.empty);
  };
  const arranged = (): readonly Span[] =>
    [...kinds]
      .sort(([a], [b]) => a - b)
      .flatMap(([i, kind], k, shown) => {
        const fold = (from: number, to: number): Span[] =>
          from < to ? [{ kind: 'folded', from, to, width: least.fold }] : [];
        return [
          ...fold((shown[k - 1]?.[0] ?? -1) + 1, i),
          { kind, from: i, to: i + 1, width: widthOf(kind, ballots[i]!) },
          ...(k === shown.length - 1 ? fold(i + 1, ballots.length) : []),
        ];
      });
  const spare = (): number =>
    arranged().reduce((rest, { width }) => rest - width - least.gap, room + least.gap);

  /** Widens a column, if there is room. */
  const widen = (i: number, kind: BallotColumn['kind']): boolean => {
    const before = kinds.get(i);
    if (before === 'open' || (kinds.set(i, kind) && spare() >= 0)) return true;
    if (before) kinds.set(i, before);
    else kinds.delete(i);
    return false;
  };
  for (const i of opened) widen(i, 'open');
  for (const i of byImportance(ballots, named, focus)) widen(i, 'narrow');
  for (let i = focus - 1; !isCramped && kinds.has(i) && widen(i, 'open');) i--;

  const columns = arranged();
  const growths = columns.map(({ kind, from, width }) =>
    kind === 'open'
      ? Math.max(0, phases * WIDEST_PHASE - width)
      : kind === 'narrow' && votesIn(ballots[from]!).length > 0
        ? Math.max(0, WIDEST_NARROW - width)
        : 0,
  );
  const share = clamp(spare() / (growths.reduce((sum, growth) => sum + growth) || 1), 0, 1);
  let left = start;
  return columns.map(({ kind, from, to, width }, k) => {
    const column = {
      kind,
      ballots: ballots.slice(from, to),
      left,
      width: Math.floor(width + share * growths[k]!),
    };
    left += column.width + least.gap;
    return column;
  });
}
