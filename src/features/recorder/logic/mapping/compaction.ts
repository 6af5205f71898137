/** Taking a snapshot changes no entry. If it seems to, the program is wrong, or its log has been misread. */
import { commonPrefix } from '../../../../protocols/raft/lemmas/observation.ts';
import { type RecordedEntry, type RecordedLogs, TreeLog } from '../log-tree.ts';
import type { RecordedState } from '../run.ts';

export const isSameEntry = (a: RecordedEntry | undefined, b: RecordedEntry | undefined): boolean =>
  a?.term === b?.term && a?.command === b?.command;

/** Undefined if the change is no compaction, or keeps the log. `moved` is the first index that holds another entry. */
export function changeByCompaction(
  before: RecordedState,
  { log, lastIncludedIndex }: RecordedState,
  logs: RecordedLogs,
): { readonly moved: number | undefined } | undefined {
  if (log === undefined || before.log === undefined || log === before.log) return undefined;
  if (lastIncludedIndex <= before.lastIncludedIndex || lastIncludedIndex > (before.commitIndex ?? Infinity))
    return undefined;
  const [old, now] = [new TreeLog(logs, before.log), new TreeLog(logs, log)];
  const kept = commonPrefix(old, now);
  // A snapshot from the leader may replace the whole log.
  if (kept < old.length)
    return { moved: kept >= lastIncludedIndex && kept < now.length ? kept + 1 : undefined };
  // The same step may append entries, but a second copy of the last entry has only been pushed back.
  const last = old.at(old.length);
  const isRepeated = isSameEntry(last, now.at(now.length)) && !isSameEntry(last, old.at(old.length - 1));
  return isRepeated ? { moved: kept + 1 } : undefined;
}
