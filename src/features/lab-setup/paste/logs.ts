/** Decides what the numbers in pasted logs mean, and lists the readings that fit. */
import { type LogWords, MAX_EPOCH } from '../../../protocols/kit/states/log-grid.ts';
import { isGroup, membersOf, quote } from './groups.ts';
import { entriesOf, type PastedEntry, isGap, isSingleEntryTuple, notAnEntry } from './log-entries.ts';
import { isSymbol, PasteError, type Tokens } from './tokens.ts';

export interface LogsReading {
  /** How the notation was understood, if it needs saying. */
  readonly label: string | undefined;
  /** Each row's log, as the grid takes it. */
  readonly logs: readonly string[];
  /** The index of the first entry, as the entries give it. */
  readonly first: number;
}

type Part = 'epoch' | 'index' | 'command';
type Order = readonly [Part, Part];
type Logs = readonly (readonly PastedEntry[])[];

const INDEX_FIRST: Order = ['index', 'epoch'];
const EPOCH_FIRST: Order = ['epoch', 'index'];
const WITH_COMMAND: Order = ['epoch', 'command'];

const isPair = ({ numbers, epoch }: PastedEntry): boolean => epoch === undefined && numbers.length > 1;

/** Gives each number of an entry its meaning. */
function resolve(entry: PastedEntry, order: Order, words: LogWords): PastedEntry {
  const wanted: readonly Part[] =
    isPair(entry) && entry.index === undefined
      ? [...order, 'command']
      : (['epoch', 'index', 'command'] as const).filter(
          (part) => entry[part] === undefined && (part !== 'index' || entry.epoch !== undefined),
        );
  let resolved = entry;
  entry.numbers.forEach((number, i) => {
    const part = wanted[i];
    if (!part || resolved[part] !== undefined) throw notAnEntry(entry.source, words.epoch);
    resolved = { ...resolved, [part]: number };
  });
  return resolved;
}

/** The index of the first entry. Throws unless all entries that have an index agree on it. */
function firstIndexOf(logs: Logs, words: LogWords): number {
  // Entries without an index count from 1.
  let first = logs.flat().every(({ index }) => index !== undefined) ? undefined : 1;
  for (const log of logs)
    for (const [i, { index, source }] of log.entries()) {
      if (index === undefined) continue;
      first ??= Number(index) - i;
      if (Number(index) !== first + i || first < 0)
        throw new PasteError(
          source[0]!,
          `${quote(source)} has ${words.index} ${index}, but ${Math.max(first, 0) + i} comes next. List every entry, in order.`,
        );
    }
  return first ?? 1;
}

const cellOf = (log: readonly PastedEntry[]): string =>
  log
    .map((entry) =>
      isGap(entry) ? '-' : entry.command === undefined ? entry.epoch : `${entry.epoch}:${entry.command}`,
    )
    .join(' ');

function readInOrder(logs: Logs, order: Order, words: LogWords): LogsReading {
  const resolved = logs.map((log) => log.map((entry) => resolve(entry, order, words)));
  const first = firstIndexOf(resolved, words);
  const pair = logs.flat().find(isPair);
  const names = order.map((part) => (part === 'command' ? part : words[part]));
  const separator =
    pair &&
    (isGroup(pair.source[0]) ? undefined : (pair.source.find(({ kind }) => kind === 'symbol')?.text ?? '.'));
  const third = pair && (pair.numbers.length > 2 || pair.command !== undefined) ? ['command'] : [];
  const label = pair && (separator ? names.join(separator) : `(${[...names, ...third].join(', ')})`);
  return { label, logs: resolved.map(cellOf), first };
}

/** The orders worth trying, the most usual first. */
function ordersFor(logs: Logs): readonly Order[] {
  const pair = logs.flat().find(isPair);
  if (!pair) return [WITH_COMMAND];
  if (pair.source.length === 1 && !isGroup(pair.source[0])) return [EPOCH_FIRST, INDEX_FIRST];
  // The grid itself writes term:command, so it takes three entries to suggest otherwise.
  const isGridForm = isSymbol(pair.source[1], ':') && logs.every(({ length }) => length < 3);
  return isGridForm ? [WITH_COMMAND, INDEX_FIRST] : [INDEX_FIRST, EPOCH_FIRST, WITH_COMMAND];
}

function readPairs(logs: Logs, words: LogWords): readonly LogsReading[] {
  for (const log of logs) {
    const pair = log.find((entry) => isPair(entry) && !isSymbol(entry.source[1], ':'));
    const plain = log.find((entry) => !isPair(entry) && !isGap(entry) && entry.command === undefined);
    if (pair && plain)
      throw new PasteError(
        plain.source[0]!,
        `${quote(plain.source)} is not written like ${quote(pair.source)}. Write all entries in the same way.`,
      );
  }
  const errors: unknown[] = [];
  const readings = ordersFor(logs).flatMap((order) => {
    try {
      return [{ ...readInOrder(logs, order, words), order }];
    } catch (error) {
      errors.push(error);
      return [];
    }
  });
  if (readings.length === 0) throw errors[0];
  // Numbers that start above 1 are indexes only if nothing fits better, and if they are seen to count.
  const hasBetter =
    logs.every(({ length }) => length < 2) ||
    readings.some(({ first, order }) => first === 1 && order !== WITH_COMMAND);
  const likely = readings.filter(({ first }) => first <= 1 || !hasBetter);
  return likely.length > 0 ? likely : readings;
}

/** `112` is three entries if no epoch can be that high, and may be if every log is one number. */
function readDigits(logs: Logs, plain: LogsReading, words: LogWords): readonly LogsReading[] {
  if (
    !logs.every((log) => log.length <= 1) ||
    !plain.logs.every((log) => /^\d*$/.test(log)) ||
    !plain.logs.some(({ length }) => length > 1)
  )
    return [plain];
  const digits = {
    ...plain,
    label: 'one entry per digit',
    logs: plain.logs.map((log) => [...log].join(' ')),
  };
  const isCertain = plain.logs.some((log) => Number(log) > MAX_EPOCH || /^0\d/.test(log));
  return isCertain ? [digits] : [{ ...plain, label: `one ${words.epoch} per number` }, digits];
}

/** `values` holds the tokens of each row's log. The likeliest reading comes first. */
export function readLogs(values: readonly Tokens[], words: LogWords): readonly LogsReading[] {
  const isEnclosed = (value: Tokens): boolean =>
    value.length === 1 && isGroup(value[0]) && !isSingleEntryTuple(value[0]!);
  const couldBeTuple = ([group]: Tokens): boolean => group!.items.length > 0 && !group!.items.some(isGroup);
  const parse = (isTuple: (value: Tokens) => boolean): Logs =>
    values.map((value) =>
      entriesOf(isEnclosed(value) && !isTuple(value) ? value[0]!.items : value, words.epoch),
    );

  // One row's `(1, 1)` is an entry if other rows have several such groups.
  const brackets = values.flatMap((value) =>
    isEnclosed(value)
      ? []
      : value.filter((token) => isGroup(token) && membersOf(token).length > 1).map(({ text }) => text),
  );
  const logs = parse((value) => couldBeTuple(value) && brackets.includes(value[0]!.text));
  const readings = readPairs(logs, words);
  if (logs.flat().some(isPair)) return readings;
  const filled = values.filter((_, row) => logs[row]!.length > 0);
  const arePairs =
    filled.length > 0 &&
    filled.every(
      (value) =>
        isEnclosed(value) &&
        couldBeTuple(value) &&
        '(<⟨'.includes(value[0]!.text) &&
        /^\d+ \d+$/.test(readings[0]!.logs[values.indexOf(value)]!),
    );
  if (arePairs)
    return [
      { ...readings[0]!, label: `a list of ${words.epoch}s` },
      ...readPairs(parse(couldBeTuple), words),
    ];
  return readDigits(logs, readings[0]!, words);
}
