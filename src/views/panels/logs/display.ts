/** Lays out the small table of logs. Its rows, columns and notes are those of the main picture. Lengths are in px. */
import type { ViewModel } from '../../../engine/view-model.ts';
import type { World } from '../../../engine/world.ts';
import type { Marks } from '../../shared/subject/marks.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { fullestMoments } from '../../shared/subject/step-moments.ts';
import { type LogReading, logsIn, readLogs, type LogSource } from '../../shared/value/entries.ts';
import { type LogColumn, columnsOf, keptIndexes } from '../../shared/logs/columns.ts';
import type { RowFrame } from '../../shared/logs/frame.ts';
import { fitBeside, footerHeight, joined, type RowNote, rowNotes } from '../../shared/logs/notes.ts';
import { regionOf, type RegionPiece, type RowShape, rowsOf, TALL_ROW } from '../../shared/logs/rows.ts';

export interface TableRequest extends LogSource {
  readonly marks: Marks;
  /** The run beside this one, which gets the same columns. */
  readonly beside?: { readonly world: World; readonly viewModel: ViewModel } | undefined;
  /** The reader has unfolded the logs from this index. */
  readonly from?: number | undefined;
  readonly hidesPointers?: boolean | undefined;
  readonly width: number;
  readonly rowHeight: number;
}

export interface LogTable {
  readonly reading: LogReading;
  readonly layout: RowFrame;
  readonly columns: readonly LogColumn[];
  readonly rows: readonly RowShape[];
  readonly region: readonly RegionPiece[];
  /** The notes that stand beside their rows, and those that have no room there. */
  readonly notes: readonly RowNote[];
  readonly below: readonly RowNote[];
  /** Where the logs end. */
  readonly right: number;
  /** The height of the notes below. */
  readonly footer: number;
}

export const NOTE_FONT = 13;
/** In a narrower table, a server's mark stands above its name. */
export const NARROW = 300;
const HEADER = 18;
/** The room that a mark needs beside a name. */
const MARK = 20;

export function logTable(request: TableRequest): LogTable {
  const { moment, branch, viewModel, marks, beside, width, rowHeight } = request;
  const { world } = moment;
  const reading = readLogs(request, marks);
  const ring = [...reading.logs.keys()];
  const layout: RowFrame = {
    ring,
    width,
    height: HEADER + ring.length * rowHeight + 2,
    heights: {
      header: { top: 0, height: HEADER },
      rows: ring.map((_, i) => ({ top: HEADER + i * rowHeight, height: rowHeight })),
      ends: undefined,
    },
  };
  const names = Math.ceil(Math.max(0, ...ring.map((id) => textWidth(id, 'sans-measured', 15))));
  // The columns suit the whole step and the run beside this one, so that they stay put and line up.
  const planned = branch
    ? fullestMoments(marks, branch).flatMap((one) => [...logsIn(one.world, viewModel).values()])
    : [];
  const neighbors = beside ? [...logsIn(beside.world, beside.viewModel).values()] : [];
  const others = [...planned, ...neighbors];
  const ends = [...reading.logs.values(), ...neighbors].map(({ last }) => last).sort((a, b) => b - a);
  const columns = columnsOf({
    logs: [...reading.logs.values(), ...others],
    last: Math.max(reading.last, ...ends),
    reach: planned.length > 0 ? Math.max(...others.map(({ last }) => last)) : undefined,
    kept: [...(beside ? ends : []), ...keptIndexes(request, reading)],
    from: request.from,
    room: [Math.max(24, names + (width < NARROW ? 4 : MARK + 4)), width - 4],
    isLow: rowHeight < TALL_ROW,
  });
  const right = columns.at(-1)!.left + columns.at(-1)!.width;
  const all = rowNotes(reading, marks, moment.index, viewModel.firstEpoch).filter(({ nodes }) =>
    ring.includes(nodes[0]!),
  );
  const notes = fitBeside(all, width - right - 8, layout.height - HEADER, rowHeight, NOTE_FONT) ? all : [];
  const below = notes.length > 0 ? [] : joined(all);
  // The picture that this table supports counts the votes.
  const uncounted = { ...viewModel, votes: () => undefined };
  const pointers = request.hidesPointers ? [] : viewModel.pointers(world);
  const rows = rowsOf(
    { world, viewModel: uncounted, reading, pointers, hidesHints: marks.hidesHints },
    layout,
    columns,
  );
  return {
    ...{ reading, layout, columns, rows, notes, below, right },
    region: regionOf(rows, layout),
    footer: footerHeight(below, width),
  };
}
