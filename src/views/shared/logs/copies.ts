/** Counts the copies of each entry, for the foot of its column. Lengths are in px. */
import { type Hue, hueOfCell } from '../drawing/epoch.ts';
import { cellAt, isSameCell, type LogReading } from '../value/entries.ts';
import type { LogColumn } from './columns.ts';

interface Copies {
  readonly count: number;
  readonly hue: Hue;
  readonly isCommitted: boolean;
}

export interface ColumnCount extends Pick<LogColumn, 'left' | 'width'> {
  readonly index: number;
  /** Where logs disagree, there is one for each entry, from the top. */
  readonly entries: readonly Copies[];
  readonly servers: number;
}

/** The height of the line of counts, and the width that a count needs. */
export const [COUNT_LINE, COUNT_WIDTH] = [16, 36];

/** An entry that every server stores needs no count, unless it is the newest. `servers` are in the order of their rows. */
export function countsOf(
  reading: LogReading,
  servers: readonly string[],
  columns: readonly LogColumn[],
  firstEpoch: number | undefined,
): readonly ColumnCount[] {
  const logs = servers.map((id) => reading.logs.get(id)!);
  return columns.flatMap(({ first: index, last, left, width }) => {
    if (index < last || width < COUNT_WIDTH) return [];
    const cells = logs.flatMap((log) => cellAt(log, index) ?? []);
    const entries = cells
      .filter((cell, i) => cells.findIndex((other) => isSameCell(logs[0]!, cell, other)) === i)
      .map((cell): Copies => {
        const isCommitted = isSameCell(logs[0]!, cell, reading.decided?.at(index));
        const snapshots = isCommitted ? logs.filter(({ first }) => index < first).length : 0;
        return {
          count: snapshots + cells.filter((other) => isSameCell(logs[0]!, cell, other)).length,
          hue: hueOfCell(cell, firstEpoch),
          isCommitted: isCommitted && !reading.isViolated(index),
        };
      });
    const isRoutine = entries[0]?.count === logs.length && index < reading.last;
    return entries.length === 0 || isRoutine ? [] : { index, left, width, entries, servers: logs.length };
  });
}
