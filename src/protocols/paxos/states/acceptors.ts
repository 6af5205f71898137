/** Acceptor states as rows of a grid, and what a proposer can conclude from them. */
import { listInWords } from '../../../engine/words.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { type Grid, rowsWhere } from '../../kit/states/model.ts';
import type { AcceptorState } from '../state.ts';
import { endOf, type HistoryStep, readHistoryCell, type WrittenHistory } from './histories.ts';

export type LastVote = Pick<AcceptorState, 'na' | 'va'>;
export type AcceptorRow = Pick<AcceptorState, 'np' | 'na' | 'va'>;

export const acceptorId = (row: number): NodeId => `A${row + 1}`;
export const acceptorsInWords = (rows: readonly number[]): string => listInWords(rows.map(acceptorId));

const historyIn = ([, , , , cell]: readonly string[]): WrittenHistory => readHistoryCell(cell);

export const hasHistories = (grid: Grid): boolean => grid.some((row) => historyIn(row).length > 0);

const ballotsIn = (grid: Grid): readonly string[] => [
  ...new Set(grid.flatMap((row) => [...row.slice(0, 2), ...historyIn(row).map(({ n }) => n)])),
];

/** Turns the grid's ballots into whole numbers in the same order. A ballot such as 3.1 is a round and a server. */
function numberingOf(grid: Grid): (ballot: string) => number {
  const scale = 10 ** Math.max(...ballotsIn(grid).map((ballot) => ballot.split('.')[1]?.length ?? 0));
  return (ballot) => {
    const [round, server = 0] = ballot.split('.');
    return Number(round) * scale + Number(server);
  };
}

function describeNumbering(grid: Grid): string | undefined {
  const numberOf = numberingOf(grid);
  const renamed = ballotsIn(grid)
    .filter((ballot) => numberOf(ballot) !== Number(ballot))
    .sort((a, b) => numberOf(a) - numberOf(b));
  return renamed.length === 0
    ? undefined
    : `Ballots are ordered by round, then by server. The lab writes ${listInWords(renamed.map((ballot) => `${ballot} as ${numberOf(ballot)}`))}.`;
}

/** A grid without any promise asks only about the proposals. */
const leavesPromisesOpen = (grid: Grid): boolean =>
  grid.every((row) => !row[0] && historyIn(row).every(({ value }) => value !== null));

export function describeBallots(grid: Grid): string {
  const promises =
    leavesPromisesOpen(grid) && ballotsIn(grid).some(Boolean)
      ? 'No promise is given, so the acceptors may have promised any ballot.'
      : '';
  return `${promises} ${describeNumbering(grid) ?? ''}`.trim();
}

/** A row's promised ballot, accepted ballot and value. Its history supplies those that are blank. */
function stateCellsOf(grid: Grid, row: readonly string[]): readonly string[] {
  const [np, na, va] = endOf(historyIn(row));
  return [leavesPromisesOpen(grid) ? '' : np, na, va].map((end, i) => (row[i] ?? '') || end);
}

/**
 * A blank promise is the accepted ballot, because accepting a proposal implies promising it. If the promises are left
 * open, each is the highest ballot, which rules out no proposal.
 */
export function readAcceptors(grid: Grid): readonly AcceptorRow[] {
  const numberOf = numberingOf(grid);
  const highest = leavesPromisesOpen(grid) ? Math.max(...ballotsIn(grid).map(numberOf)) : 0;
  return grid.map((row) => {
    const [np = '', na = '', va = ''] = stateCellsOf(grid, row);
    return { np: np ? numberOf(np) : highest || numberOf(na), na: numberOf(na), va: va || null };
  });
}

export function readHistories(grid: Grid): readonly (readonly HistoryStep[])[] {
  const numberOf = numberingOf(grid);
  return grid.map((row) => historyIn(row).map((step) => ({ ...step, n: numberOf(step.n) })));
}

export const rowsOf = ({ nodes }: World): readonly AcceptorRow[] =>
  nodes
    .filter(({ kind }) => kind === 'acceptor' || kind === 'server')
    .map(({ state }) => state as AcceptorRow);

export const valuesOf = (votes: readonly LastVote[]): readonly string[] => [
  ...new Set(votes.flatMap(({ va }) => va ?? [])),
];

/** A value that no acceptor holds. */
export function unusedValue(votes: readonly LastVote[]): string {
  let value = 'new';
  for (let n = 2; valuesOf(votes).includes(value); n++) value = `new${n}`;
  return value;
}

/** A phase 1 quorum of available acceptors whose promises let a proposer propose `value`. */
export function quorumFor(
  votes: readonly LastVote[],
  value: string,
  needed: number,
  isAvailable: (row: number) => boolean = () => true,
): readonly number[] | undefined {
  const available = rowsWhere(votes, (_, row) => isAvailable(row)).sort(
    (a, b) => votes[b]!.na - votes[a]!.na,
  );
  const highest = available.findIndex((row) => (votes[row]!.va ?? value) === value);
  const quorum = highest < 0 ? [] : available.slice(highest, highest + needed);
  return quorum.length === needed ? quorum.sort((a, b) => a - b) : undefined;
}
