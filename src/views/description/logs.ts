/** Describes logs by how they agree: one in full, and the others from where they differ. */
import type { LogDisplay, ViewModel } from '../../engine/view-model.ts';
import { listInWords, withVerb } from '../../engine/words.ts';
import type { NodeId } from '../../engine/world.ts';
import type { LogReading, MarkedEntry } from '../shared/value/entries.ts';
import { grouped } from './grouped.ts';

/** Of a longer stretch, only this many values at its end are spoken. */
const SPOKEN = 8;
/** Older entries are in neither the sentences nor the table. */
const LOOKBACK = 40;

/** One position of one log. */
interface SpokenEntry {
  readonly index: number;
  readonly value: string;
  /** The entry's epoch and marks, which neighbors often share. */
  readonly marks: string;
}

export interface SpokenLog {
  readonly id: NodeId;
  /** What precedes the entries, such as a snapshot. */
  readonly start: string;
  /** The first index that `start` does not cover. */
  readonly from: number;
  readonly entries: readonly SpokenEntry[];
}

/** A bookmark is said once for all logs, and a highlight only repeats the lesson's text. */
const marksOf = ({ marks, origin }: MarkedEntry, { names }: LogReading): string =>
  [origin, ...marks.flatMap((mark) => (mark === 'known' || mark === 'named' ? [] : names[mark]))]
    .filter(Boolean)
    .join(', ');

function startOf({ first, snapshot }: LogDisplay, from: number): string {
  if (from > first) return 'earlier entries';
  return snapshot ? `a ${snapshot.isCheckpoint ? 'checkpoint' : 'snapshot'} up to ${snapshot.index}` : '';
}

export const spokenLogs = (reading: LogReading): readonly SpokenLog[] =>
  [...reading.logs].map(([id, log]) => {
    // A log that has fallen far behind still has its end.
    const from = Math.max(log.first, Math.min(log.last, reading.last - LOOKBACK + 1));
    const indexes = Array.from({ length: Math.min(LOOKBACK, reading.last - from + 1) }, (_, i) => from + i);
    const entries = indexes.flatMap((index): readonly SpokenEntry[] => {
      const stories = reading.entriesAt(id, index);
      const value = stories.map(({ text }) => text).join(' or ');
      return stories[0] ? [{ index, value, marks: marksOf(stories[0], reading) }] : [];
    });
    return { id, start: startOf(log, from), from, entries };
  });

/** `X=1, X=2 at 1 to 2 (term 1, committed); X=3 at 3 (term 2)` */
function entriesInWords(entries: readonly SpokenEntry[]): string {
  const runs: SpokenEntry[][] = [];
  for (const entry of entries) {
    const before = runs.at(-1)?.at(-1);
    if (before?.marks === entry.marks && before.index === entry.index - 1) runs.at(-1)!.push(entry);
    else runs.push([entry]);
  }
  return runs
    .map((run) => {
      const [{ index, marks }] = run as [SpokenEntry];
      const values = run.slice(-SPOKEN).map(({ value }) => value);
      const range = run.length > 1 ? `${index} to ${run.at(-1)!.index}` : index;
      return `${run.length > SPOKEN ? 'entries ending with ' : ''}${values.join(', ')} at ${range}${marks && ` (${marks})`}`;
    })
    .join('; ');
}

function logInWords({ start, entries }: SpokenLog, model?: SpokenLog): string {
  const isShared = ({ index, value, marks }: SpokenEntry, i: number): boolean => {
    const other = model?.start === start ? model.entries[i] : undefined;
    return other?.index === index && other.value === value && other.marks === marks;
  };
  const differs = entries.findIndex((entry, i) => !isShared(entry, i));
  const shared = differs < 0 ? entries.length : differs;
  const own = entriesInWords(entries.slice(shared));
  if (shared === 0) return [start, own].filter(Boolean).join(', then ') || 'no entries';
  const same = `the same as ${model!.id} up to ${entries[shared - 1]!.index}`;
  return own ? `${same}, then ${own}` : `${same}, and no more`;
}

/** How far each server knows its log to be committed. */
function bookmarksInWords({ logs, names }: LogReading): readonly string[] {
  const groups = grouped([...logs].map(([id, { commit }]) => [id, String(commit)]));
  if (groups.every(([, commit]) => commit === '0')) return [];
  const places = groups.map(
    ([ids, commit]) => `${commit} at ${groups.length > 1 ? listInWords(ids) : 'all'}`,
  );
  return [`${names.known}: ${places.join('; ')}.`];
}

/** The others are compared with the log of `leader`, or else with the longest. */
export function logsInWords(
  reading: LogReading,
  viewModel: ViewModel,
  leader: NodeId | undefined,
): readonly string[] {
  const logs = spokenLogs(reading);
  const [longest] = logs.toSorted((a, b) => b.entries.length - a.entries.length);
  const model = logs.find(({ id, entries }) => id === leader && entries.length > 0) ?? longest;
  if (!model) return [];
  const isLikeModel = (log: SpokenLog): boolean =>
    JSON.stringify([log.start, log.entries]) === JSON.stringify([model.start, model.entries]);
  const groups = grouped(
    [...logs.filter(isLikeModel), ...logs.filter((log) => !isLikeModel(log))].map((log) => [
      log.id,
      isLikeModel(log) ? logInWords(log) : logInWords(log, model),
    ]),
  );
  return [
    ...groups.map(([ids, text]) =>
      ids.length === logs.length && ids.length > 1
        ? `Every log ${model.entries.length > 0 || model.start ? `holds ${text}` : 'is empty'}.`
        : `${withVerb(ids, 'holds', 'hold')} ${text}.`,
    ),
    ...reading.deletions.map(
      ({ node, entries }) =>
        `${node} has just deleted ${listInWords(entries.map(({ text, index }) => `${text} at ${index}`))}.`,
    ),
    ...(viewModel.decided && !viewModel.hidden?.includes('commitIndex') ? bookmarksInWords(reading) : []),
  ];
}
