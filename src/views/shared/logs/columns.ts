/** Chooses the indexes that get a column, and folds the stretches between them. Lengths are in px. */
import type { LogDisplay } from '../../../engine/view-model.ts';
import { textWidth } from '../drawing/text-width.ts';
import type { Marks } from '../subject/marks.ts';
import { cellAt, isSameCell, type LogReading, type LogSource } from '../value/entries.ts';
import { clamp } from '../../ui/clamp.ts';

/** One index or, if it is folded, several. */
export interface LogColumn {
  readonly first: number;
  readonly last: number;
  readonly left: number;
  readonly width: number;
}

export interface ColumnRequest {
  /** The logs that are drawn now, and any others whose entries must fit the same columns. */
  readonly logs: readonly LogDisplay[];
  readonly last: number;
  /** The last index that a lesson's step reaches. Undefined in free play. */
  readonly reach: number | undefined;
  /** The indexes that must not be folded, the most important first. */
  readonly kept: readonly number[];
  /** The reader has unfolded the log from here. */
  readonly from?: number | undefined;
  readonly room: readonly [left: number, right: number];
  /** The rows are so low that an epoch stands beside its text. */
  readonly isLow?: boolean;
  /** The widest column, if the rows are large enough for more than the usual. */
  readonly most?: number | undefined;
}

/** The width of a column: with only its term, at least, as usual on a phone and elsewhere, at most, and for a long text. */
const PITCH = { term: 20, least: 30, narrow: 44, usual: 58, most: 84, longest: 130 };
/** The widths to which the columns narrow in free play. */
const NARROWER = [PITCH.narrow, 36, PITCH.least, PITCH.term];
/** The share of the usual number of columns that fills the room while the logs are short. */
const FEW = 0.62;
/** The width of a fold, in tall rows and in low ones. */
const FOLD = { tall: 34, low: 24 };
const SNAPSHOT = 52;
/** No picture has room for more columns, and no search looks further back. */
const MOST = 48;

const range = (first: number, last: number): readonly number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The least width that shows the entries at an index in full. */
function needAt(logs: readonly LogDisplay[], index: number, isLow = false): number {
  const needs = logs.map((log) => {
    const cell = cellAt(log, index);
    if (!cell) return 0;
    const corner = isLow ? 4 + 7.5 * String(cell.finder ?? cell.epoch).length : 0;
    return corner + textWidth(cell.text, 'mono', 12, -0.03) + (cell.kind === 'members' ? 14 : 8);
  });
  return Math.ceil(clamp(Math.max(...needs), PITCH.least, PITCH.longest));
}

/** What every log has compacted shares a column. */
const floorOf = (logs: readonly LogDisplay[]): number => Math.min(...logs.map(({ first }) => first));

/** The least width that shows these logs in full. */
export function needOf(logs: readonly LogDisplay[], reach: number): number {
  const floor = Math.max(floorOf(logs), reach - MOST);
  return (floor > 1 ? SNAPSHOT : 0) + sum(range(floor, reach || 1).map((i) => needAt(logs, i)));
}

/** The first index at which two logs hold different entries. A search starts where they are known to agree. */
function firstDisagreement(logs: readonly LogDisplay[], last: number, isBroken: boolean): number | undefined {
  const agreed = isBroken ? 0 : Math.min(...logs.map(({ commit }) => commit));
  // Two logs can differ only as far as both reach.
  const ends = [...new Set(logs.map((log) => Math.min(log.last, last)))].sort((a, b) => a - b);
  return ends
    .flatMap((end) => range(Math.max(agreed + 1, end - MOST), end))
    .find((index) => {
      const [one, ...others] = logs.flatMap((log) => cellAt(log, index) ?? []);
      return others.some((other) => !isSameCell(logs[0]!, one!, other));
    });
}

/** The indexes that must not be folded, the most important first. That is any that a message is `compared` at. */
export function keptIndexes(
  { marks, moment }: Pick<LogSource, 'moment'> & { readonly marks: Marks },
  reading: LogReading,
  compared: readonly (number | undefined)[] = [],
): readonly number[] {
  const logs = [...reading.logs.values()];
  const named = (marks.subject?.entries ?? []).flatMap(({ indexes }) => indexes);
  const violated = reading.violated();
  return [
    violated[0],
    ...compared,
    ...violated.slice(1, MOST),
    firstDisagreement(logs, reading.last, moment.broken.length > 0),
    ...[...new Set(named)].sort((a, b) => a - b).slice(0, 8),
    ...reading.deletions.map(({ entries }) => entries[0]?.index),
    marks.firstLogIndex,
    ...logs.map(({ last }) => last).sort((a, b) => a - b),
  ].filter((index): index is number => index !== undefined && index <= reading.last);
}

type Span = Omit<LogColumn, 'left'>;

function placed(spans: readonly Span[], left: number): readonly LogColumn[] {
  let edge = left;
  return spans.map((span) => ({ ...span, left: (edge += span.width) - span.width }));
}

export function columnsOf({
  logs,
  last,
  reach,
  kept,
  from,
  room: [left, right],
  isLow,
  most = PITCH.most,
}: ColumnRequest): readonly LogColumn[] {
  const room = right - left;
  const fold = isLow ? FOLD.low : FOLD.tall;
  // A small table cuts a long text short, so that it can still compare two indexes.
  const widest = isLow ? Math.floor((room - fold) / 2) - 4 : room - fold;
  const floor = floorOf(logs);
  const needs = new Map<number, number>();
  const widthAt = (index: number, pitch: number): number => {
    if (!needs.has(index)) needs.set(index, Math.min(widest, needAt(logs, index, isLow)));
    // Long texts grow with the others, though less.
    return pitch < PITCH.least
      ? pitch
      : Math.max(pitch, needs.get(index)! + Math.floor((pitch - PITCH.least) / 2));
  };
  /** The columns of these indexes, with the stretches before each of them folded. One index is not worth a fold. */
  const spansOf = (indexes: Iterable<number>, pitch: number): readonly Span[] =>
    [...new Set(indexes)]
      .filter((index) => index >= floor)
      .sort((a, b) => a - b)
      .flatMap((index, i, all) => {
        const [first, own] = [
          (all[i - 1] ?? 0) + 1,
          { first: index, last: index, width: widthAt(index, pitch) },
        ];
        if (first === index) return own;
        const width = first < floor ? SNAPSHOT : first === index - 1 ? widthAt(first, pitch) : fold;
        return [{ first, last: index - 1, width }, own];
      });
  const fits = (spans: readonly Span[]): boolean => sum(spans.map(({ width }) => width)) <= room;

  // A step shows all of its entries if they fit at all. Where terms differ, they alone can tell entries apart.
  const end = Math.max(1, last, reach ?? 0, floor);
  const all = end - floor < MOST ? range(floor, end) : undefined;
  const hasTerms = (): boolean =>
    !logs.some(({ bySlot }) => bySlot) &&
    new Set(logs.flatMap((log) => all!.flatMap((i) => cellAt(log, i)?.epoch ?? []))).size > 2;
  if (reach !== undefined && all)
    for (const pitch of range(hasTerms() ? PITCH.term : PITCH.least, most).toReversed())
      if (fits(spansOf(all, pitch))) return placed(spansOf(all, pitch), left);

  const usual =
    reach === undefined && room >= 5 * PITCH.usual
      ? PITCH.usual
      : room >= 5 * PITCH.narrow
        ? PITCH.narrow
        : PITCH.least + (isLow ? 0 : 6);
  // The last entry shares the room with at least what stands for the earlier ones.
  const count = Math.max(last > 1 ? 2 : 1, Math.floor(room / usual));
  const wide = Math.floor(room / count);
  const large = Math.min(most, Math.floor(room / Math.round(FEW * count)));
  // In free play, short logs have large cells. Long ones are folded, but narrow first if their past has something to show.
  const fitting = (): number | undefined => {
    if (reach !== undefined || !all) return undefined;
    if (!isLow && floor === 1 && large > wide && fits(spansOf([...all, last + 1], large))) return large;
    if (last < 3 || fits(spansOf(all, wide))) return undefined;
    const disagree = firstDisagreement(logs, last, true) !== undefined;
    if (!disagree && !hasTerms()) return undefined;
    // Only a conflict is worth hiding the commands.
    const least = disagree && hasTerms() ? PITCH.term : PITCH.least;
    return NARROWER.find((one) => one >= least && fits(spansOf(all, one)));
  };
  const pitch = fitting() ?? wide;
  let shown: readonly number[] = [Math.max(last, floor)];
  const add = (indexes: readonly number[]): boolean => {
    if (!fits(spansOf([...shown, ...indexes], pitch))) return false;
    shown = [...shown, ...indexes];
    return true;
  };
  const addEach = (indexes: readonly number[]): number => indexes.findIndex((index) => !add([index]));
  if (last > MOST || !add(range(floor, last))) {
    for (const index of kept) add([index]);
    if (from !== undefined) addEach(range(from, Math.min(last, from + MOST)));
    // Entries are folded several at a time, so that the others do not move with each new one.
    const page = Math.max(1, Math.floor(room / pitch / 2));
    const starts = range(Math.max(floor, last - MOST), last).filter((index) => (index - 1) % page === 0);
    if (reach !== undefined || !starts.some((start) => add(range(start, last))))
      addEach(range(Math.max(floor, last - MOST), last).toReversed());
  }
  // Empty columns stand for what the step will append, or else for the next entry.
  addEach(range(last + 1, Math.min(last + MOST, reach ?? last + 1)));
  return placed(spansOf(shown, pitch), left);
}

/** The `from` that shows the entries of a fold that the reader has pressed. Undefined returns to the newest entries. */
export function unfoldedFrom(
  columns: readonly LogColumn[],
  { first, last }: LogColumn,
  from: number | undefined,
): number | undefined {
  const shown = columns.filter((column) => column.first === column.last).length;
  if (from !== undefined && first > from) return last - first < shown ? undefined : first;
  return Math.max(first, last + 1 - Math.max(1, shown - 3));
}
