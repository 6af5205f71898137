/** An acceptor's history as a cell of the grid: `p1 a1:X p3 r2:Y`. */
import { WORD } from '../../kit/states/model.ts';

/** A request and the acceptor's answer. `Ballot` is text while it is as the user wrote it. */
export interface HistoryStep<Ballot = number> {
  readonly n: Ballot;
  /** Null for a Prepare. */
  readonly value: string | null;
  readonly isRefused: boolean;
}

export type WrittenHistory = readonly HistoryStep<string>[];

const MAX_STEPS = 30;

function stepOf(word: string): HistoryStep<string> | undefined {
  const [, letter, n, value = null] = /^([par])(\d{1,7}|\d{1,5}\.\d{1,2})(?::(.*))?$/.exec(word) ?? [];
  const fits = value === null ? letter !== 'a' : letter !== 'p' && WORD.test(value);
  return n !== undefined && fits ? { n, value, isRefused: letter === 'r' } : undefined;
}

const wordsOf = (cell: string): readonly string[] => cell.split(' ').filter((word) => word !== '');

/** Leaves out the words that `historyProblem` reports. */
export const readHistoryCell = (cell = ''): WrittenHistory =>
  wordsOf(cell).flatMap((word) => stepOf(word) ?? []);

export const writeHistoryCell = (history: WrittenHistory): string =>
  history
    .map(({ n, value, isRefused }) =>
      value === null ? `${isRefused ? 'r' : 'p'}${n}` : `${isRefused ? 'r' : 'a'}${n}:${value}`,
    )
    .join(' ');

/** Ballots are ordered by round, then by server. */
export function compareBallots(a: string, b: string): number {
  const [[round = 0, server = 0], [otherRound = 0, otherServer = 0]] = [
    a.split('.').map(Number),
    b.split('.').map(Number),
  ];
  return round - otherRound || server - otherServer;
}

/** The promised ballot, the accepted ballot and the accepted value at the end of a history. */
export function endOf(history: WrittenHistory): readonly [string, string, string] {
  const granted = history.filter(({ isRefused }) => !isRefused);
  const vote = granted.findLast(({ value }) => value !== null);
  const promised = granted.map(({ n }) => n).sort(compareBallots);
  return [promised.at(-1) ?? '', vote?.n ?? '', vote?.value ?? ''];
}

export function historyProblem(cell: string, row: readonly string[]): string | undefined {
  const words = wordsOf(cell);
  if (words.length > MAX_STEPS) return `A history can have at most ${MAX_STEPS} steps here.`;
  const unread = words.find((word) => Number(stepOf(word)?.n ?? 0) === 0);
  if (unread !== undefined)
    return `“${unread.slice(0, 20)}” is not a step. Write p1 for a promise, a1:X for an accepted proposal, and r1 or r1:X for a refused request. Ballots start at 1, and a value has at most 12 letters or digits.`;
  const [promised, ballot, value] = endOf(readHistoryCell(cell));
  if (words.length === 0 || [promised, ballot, value].every((end, i) => row[i] === '' || row[i] === end))
    return undefined;
  return `It ends with ${promised ? `promise ${promised}` : 'no promise'} and ${value ? `${value} accepted in ballot ${ballot}` : 'nothing accepted'}. Correct the other cells of this row, or clear the history.`;
}
