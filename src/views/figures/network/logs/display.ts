/** Computes the picture of the logs, apart from its messages. Lengths are in px. */
import type { Membership, Quorum, ViewModel } from '../../../../engine/view-model.ts';
import type { World } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import type { Footprint } from '../../../shared/arrows/placement.ts';
import { sameShape } from '../../../shared/drawing/memo.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import { fullestMoments } from '../../../shared/subject/step-moments.ts';
import { type LogReading, logsIn, type LogSource, readLogs } from '../../../shared/value/entries.ts';
import type { NodeShape } from '../node-shape.ts';
import { type LogColumn, columnsOf, keptIndexes, needOf } from '../../../shared/logs/columns.ts';
import { type ColumnCount, COUNT_LINE, countsOf } from '../../../shared/logs/copies.ts';
import type { LogExchange } from './exchange.ts';
import { type LogsLayout, logsLayout, sidesOf } from './layout.ts';
import {
  fitBeside,
  footerHeight,
  heightOf,
  joined,
  LINE,
  linesWidth,
  type RowNote,
  type Notes,
  quorumNotes,
  railsOf,
  rowNotes,
} from '../../../shared/logs/notes.ts';
import { regionOf, type RegionPiece, type RowShape, rowsOf, TALL_ROW } from '../../../shared/logs/rows.ts';
import { nodesOf, statusesOf } from './servers.ts';
import { NARROW, widthsOf } from './widths.ts';

export interface LogsRequest extends LogSource {
  readonly moment: Moment;
  readonly marks: Marks;
  readonly size: Size;
  readonly quorums?: readonly Quorum[];
  readonly membership?: Membership | undefined;
  readonly exchange?: LogExchange | undefined;
  /** The run beside this one, which gets the same columns. */
  readonly beside?: { readonly world: World; readonly viewModel: ViewModel } | undefined;
  /** The reader has unfolded the logs from this index. */
  readonly from?: number | undefined;
  /** The layout stays as it is while an explanation shows its evidence. */
  readonly isFreePlay?: boolean | undefined;
  readonly hasQueues?: boolean | undefined;
  readonly hidesPointers?: boolean | undefined;
  /** A projector needs larger notes than a phone. */
  readonly isPresented?: boolean | undefined;
  /** The picture has no column of notes. */
  readonly isPlain?: boolean | undefined;
}

export interface LogsDisplay extends Notes {
  readonly reading: LogReading;
  readonly layout: LogsLayout;
  readonly columns: readonly LogColumn[];
  readonly nodes: readonly NodeShape[];
  readonly rows: readonly RowShape[];
  readonly region: readonly RegionPiece[];
  /** The copies of each entry. A lesson has none, because its labels count what it is about. */
  readonly counts: readonly ColumnCount[];
  readonly countsTop: number;
  /** The notes that have no room beside their rows, and those of the clients. */
  readonly below: readonly RowNote[];
  readonly belowTop: number;
  /** What stands below each client. */
  readonly captions: readonly (Footprint & { readonly text: string })[];
  /** Where the logs end, and where the key's line begins. */
  readonly right: number;
  readonly keyTop: number;
  readonly fontSize: number;
}

/** The height of the line for the key and the Heal button. */
const KEY_LINE = 22;

/** The latest layouts. Paths and tokens are cached by their layout, which few events change. */
const layouts: { readonly key: Parameters<typeof logsLayout>; readonly layout: LogsLayout }[] = [];

function cachedLayout(...key: Parameters<typeof logsLayout>): LogsLayout {
  const known = layouts.find((one) => sameShape(one.key, key));
  if (known) return known.layout;
  layouts.unshift({ key, layout: logsLayout(...key) });
  layouts.splice(4);
  return layouts[0]!.layout;
}

export function logsDisplay(request: LogsRequest): LogsDisplay {
  const { moment, branch, viewModel, marks, size, exchange, isPlain } = request;
  const otherLogs = request.beside
    ? [...logsIn(request.beside.world, request.beside.viewModel).values()]
    : [];
  const { world } = moment;
  const reading = readLogs(request, marks);
  const servers = [...reading.logs.keys()];
  const sides = sidesOf(world, servers);
  const isNarrow = size.width < NARROW;

  // The columns of a lesson suit its whole step, so that they stay put.
  const planned =
    branch && !request.isFreePlay
      ? fullestMoments(marks, branch).flatMap((one) => [...logsIn(one.world, viewModel).values()])
      : [];
  const reach =
    planned.length > 0 ? Math.max(...[...planned, ...otherLogs].map(({ last }) => last)) : undefined;
  const widths = widthsOf(size.width, {
    servers: servers.length,
    hasClients: sides.clients.length > 0,
    hasQueues: request.hasQueues === true,
    hasNotes: !isPlain && (reach !== undefined || !isNarrow),
    logs: reach === undefined ? undefined : needOf([...planned, ...otherLogs], reach),
  });
  const all = [
    ...rowNotes(reading, marks, moment.index, viewModel.firstEpoch),
    ...quorumNotes(request.quorums ?? [], servers),
  ].filter(() => !isPlain);
  const rails = railsOf(request.membership);
  const lines = linesWidth({ rails, notes: all });
  const rowHeight = (size.height - 2 * KEY_LINE) / servers.length;
  const columns = columnsOf({
    logs: [...reading.logs.values(), ...planned, ...otherLogs],
    last: reading.last,
    reach,
    kept: keptIndexes(request, reading, [exchange?.request.index, exchange?.request.against]),
    from: request.from,
    room: [widths.logs[0], Math.min(widths.logs[1], size.width - lines - 4)],
    isLow: rowHeight < TALL_ROW,
    most: widths.column,
  });
  const right = columns.at(-1)!.left + columns.at(-1)!.width;

  const fontSize = isNarrow ? (request.isPresented ? 13 : 12) : 14;
  const room = size.width - right - lines - 8;
  const ofRows = all.filter(({ nodes }) => servers.includes(nodes[0]!));
  const height = size.height - KEY_LINE;
  const beside = fitBeside(ofRows, room, height - LINE, height / servers.length, fontSize) ? ofRows : [];
  // Without room for notes, a message's card reaches over a quorum's lines, so its members are named instead.
  const below = joined(all.filter((note) => !beside.includes(note))).map((note) =>
    exchange ? { nodes: note.nodes, text: note.text, cells: note.cells, tone: note.tone } : note,
  );
  const footer = footerHeight(below, size.width);
  // In a low picture, the notes replace the key. They take its line too, unless Heal stands there.
  const hasKey = footer === 0 || size.height >= 320;
  const keyLine = hasKey || world.cuts.some(Boolean) ? KEY_LINE : 0;
  const countLine =
    reach === undefined && !isPlain && rowHeight - COUNT_LINE / servers.length >= TALL_ROW ? COUNT_LINE : 0;
  const layout = cachedLayout({ ...size, height: size.height - footer - keyLine - countLine }, widths, {
    sides,
    invited: marks.invited?.groups,
    exchange: exchange && [exchange.request.message.from, exchange.request.message.to],
  });

  const nodes = nodesOf(world, viewModel, layout);
  const statuses = statusesOf(nodes, world, viewModel, marks);
  const isFree = (id: string): boolean =>
    !isPlain && !exchange && !all.some((note) => note.isQuorum ?? note.nodes.includes(id));
  const status = layout.ring.filter(isFree).flatMap((id, i) =>
    statuses
      .get(id)!
      .map((text): RowNote => ({ nodes: [id], text, cells: [], tone: 'status' }))
      .filter(
        (note) => heightOf(note, room, fontSize) <= Math.min(2 * LINE + 2, layout.heights.rows[i]!.height),
      )
      .slice(0, 1),
  );
  const captions = layout.aside.flatMap((id) =>
    statuses
      .get(id)!
      .filter(
        (text) =>
          !isNarrow &&
          layout.aside.length <= servers.length &&
          textWidth(text, 'sans-measured', 12) <= widths.arcs[0],
      )
      .slice(0, 1)
      .map((text) => {
        const { at, radius } = layout.places.get(id)!;
        return {
          text,
          x: at.x,
          y: at.y + radius + 11,
          width: textWidth(text, 'sans-measured', 12),
          height: 14,
        };
      }),
  );
  const pointers = request.hidesPointers ? [] : viewModel.pointers(world);
  const rows = rowsOf({ world, viewModel, reading, pointers, hidesHints: marks.hidesHints }, layout, columns);
  const lowest = rows.at(-1)!;
  // A count must clear the dots of the lowest row.
  const foot = Math.max(
    lowest.top + lowest.height + (countLine > 0 ? 11 : 8),
    layout.heights.bottom - (exchange ? 0 : 8),
  );
  // A count of all rows would mislead if some do not vote, or show a liar's claims.
  const isCounted =
    countLine > 0 && rails.length === 0 && !marks.hidesHints && !servers.some((id) => id in world.byzantine);
  return {
    ...{ reading, layout, columns, nodes, rows, rails, below, captions, right, fontSize },
    notes: [...beside, ...status],
    region: regionOf(rows, layout),
    counts: isCounted ? countsOf(reading, layout.ring, columns, viewModel.firstEpoch) : [],
    countsTop: foot,
    belowTop: layout.height + countLine,
    keyTop: !hasKey ? Infinity : footer > 0 ? height : Math.min(height, foot + countLine),
  };
}
