/** Reads and writes grids whose rows are a log and an epoch, as in Raft and VR. */
import { listInWords } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import { type Column, type Grid, numberProblem, WORD } from './model.ts';

export const MAX_EPOCH = 50;
export const MAX_ENTRIES = 20;

export interface LogEntry {
  readonly epoch: number;
  /** Undefined: any command. */
  readonly command: string | undefined;
}

export interface LogRow {
  readonly log: readonly LogEntry[];
  /** Raft's currentTerm or VR's last normal view. Undefined: any. */
  readonly epoch: number | undefined;
}

/** A protocol's words for an epoch and for a position in the log. */
export interface LogWords {
  readonly epoch: string;
  readonly leader: string;
  readonly index: 'index' | 'op-number';
}

export const serverId = (row: number): NodeId => `S${row + 1}`;
export const serversInWords = (rows: readonly number[]): string => listInWords(rows.map(serverId));

const wordsOf = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');

function logProblem(text: string, epoch: string, first: number): string | undefined {
  if (/[([{<⟨]/.test(text))
    return `Write each entry as its ${epoch}, such as 1 1 2, or put the pairs into the paste box.`;
  const words = wordsOf(text);
  if (words.length > MAX_ENTRIES) return `A log can have at most ${MAX_ENTRIES} entries here.`;
  for (const [i, word] of words.entries()) {
    if (word === '-')
      return `Entry ${i + 1} is missing. A log has no gaps, because entries are appended in order.`;
    const [, number, command] = /^(\d+)(?::(.*))?$/.exec(word) ?? [];
    if (number === undefined)
      return `Entry ${i + 1} is “${word.slice(0, 20)}”. Write its ${epoch}, such as 2, or ${epoch}:command, such as 2:X=1.`;
    if (Number(number) < first || Number(number) > MAX_EPOCH)
      return `Entry ${i + 1} needs a ${epoch} from ${first} to ${MAX_EPOCH}. Separate entries with spaces.`;
    if (command !== undefined && !WORD.test(command))
      return `The command of entry ${i + 1} needs 1 to 12 letters, digits or = signs.`;
  }
  return undefined;
}

/** `first` is the lowest epoch that an entry can have. */
export const logColumns = ({ epoch }: LogWords, first: number, epochLabel: string): readonly Column[] => [
  {
    label: 'Log',
    blank: 'empty',
    isList: true,
    problem: (text) => logProblem(text, epoch, first),
  },
  { label: epochLabel, blank: 'any', problem: (text) => numberProblem(text, MAX_EPOCH) },
];

export const readLogs = (grid: Grid): readonly LogRow[] =>
  grid.map(([log = '', epoch = '']) => ({
    log: wordsOf(log).map((word) => ({ epoch: Number.parseInt(word, 10), command: word.split(':')[1] })),
    epoch: epoch === '' ? undefined : Number(epoch),
  }));

/** Leaves out the commands, which do not affect what is reachable. */
export const writeLogs = (rows: readonly LogRow[]): Grid =>
  rows.map(({ log, epoch }) => [log.map((entry) => entry.epoch).join(' '), String(epoch ?? '')]);

/** Whether the actual rows have everything that the wanted rows specify. */
export const matchesLogs = (actual: readonly LogRow[], wanted: readonly LogRow[]): boolean =>
  wanted.every(({ log, epoch }, row) => {
    const is = actual[row]!;
    return (
      is.epoch === (epoch ?? is.epoch) &&
      is.log.length === log.length &&
      is.log.every(
        (entry, i) => entry.epoch === log[i]!.epoch && entry.command === (log[i]!.command ?? entry.command),
      )
    );
  });
