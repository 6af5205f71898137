/** What each row holds in each column, and the region of what is committed. Lengths are in px. */
import type { EntryVotes, LogDisplay, Pointer, ViewModel } from '../../../engine/view-model.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { hueOfCell } from '../drawing/epoch.ts';
import { cellIn, type CellShape } from '../value/cell-shape.ts';
import { cellAt, type MarkedEntry, knows, type LogReading } from '../value/entries.ts';
import { clamp } from '../../ui/clamp.ts';
import type { LogColumn } from './columns.ts';
import type { RowFrame } from './frame.ts';

/** A row's part of one column, or of all those that a snapshot covers. */
export interface RowSlot {
  /** The last index that it holds. */
  readonly index: number;
  readonly left: number;
  readonly width: number;
  /** An empty or folded slot has no cell, and one about which a liar has told two stories has two. */
  readonly cells: readonly CellShape[];
  /** The colors of the folded entries. A log that ends within the fold has blanks at the end. */
  readonly stripes?: readonly string[];
  readonly isCommitted: boolean;
  /** There are more violated indexes than columns, and this fold has some of them. */
  readonly isViolated?: boolean;
  /** A folded entry has the server's bookmark. */
  readonly isKnown?: boolean;
  /** The slot holds an entry, and so can be selected. */
  readonly isEntry: boolean;
  /** What the server has counted for it. */
  readonly votes?: EntryVotes | undefined;
  readonly says: string;
}

export interface RowShape {
  readonly id: NodeId;
  /** The position and height of the row's cells. */
  readonly top: number;
  readonly height: number;
  /** The row is faint, because its server is down or the picture is about two others. */
  readonly recedes: boolean;
  readonly slots: readonly RowSlot[];
  readonly pointers: readonly (Pick<Pointer, 'kind' | 'by'> & Pick<RowSlot, 'left' | 'width' | 'says'>)[];
}

export interface RowSource {
  readonly world: World;
  readonly viewModel: ViewModel;
  readonly reading: LogReading;
  readonly pointers: readonly Pointer[];
  readonly hidesHints: boolean | undefined;
}

/** In a lower row, an entry's epoch stands beside its text. */
export const TALL_ROW = 35;
const STRIPES = 6;
/** The room below a cell that its dots need. */
const DOTS = 10;

const span = (first: number, last: number): string => (first === last ? `${first}` : `${first}–${last}`);

export function rowsOf(
  source: RowSource,
  layout: RowFrame,
  columns: readonly LogColumn[],
): readonly RowShape[] {
  const { world, viewModel, reading, hidesHints } = source;
  const { firstEpoch } = viewModel;
  const pitch = Math.min(...columns.flatMap(({ first, last, width }) => (first === last ? width : [])));
  const gap = pitch >= 54 ? 8 : pitch >= 36 ? 5 : 2;
  const style = { fontSize: clamp(Math.round(pitch / 3.9), 13, 28), firstEpoch };
  const boxOf = ({ left, width }: Pick<LogColumn, 'left' | 'width'>): Pick<RowSlot, 'left' | 'width'> => ({
    left: left + gap / 2,
    width: width - gap,
  });

  function snapshotOf(
    id: NodeId,
    { snapshot }: LogDisplay,
    covered: readonly LogColumn[],
    height: number,
  ): readonly RowSlot[] {
    if (!snapshot || covered.length === 0) return [];
    const { index, epoch, isCheckpoint } = snapshot;
    const box = boxOf({ left: covered[0]!.left, width: covered.reduce((sum, { width }) => sum + width, 0) });
    const name = isCheckpoint ? 'checkpoint' : 'snapshot';
    const text = box.width >= (index === 1 ? 100 : 130) ? `${name} ${span(1, index)}` : span(1, index);
    const cell = cellIn(
      { text, ...(!isCheckpoint && { epoch }), marks: ['snapshot'] },
      { ...box, height },
      { firstEpoch, fontSize: 14 },
    );
    const says = isCheckpoint
      ? `${id}, stable checkpoint at ${index}`
      : `${id}, snapshot of entries 1 to ${index}; the last is from ${viewModel.nodeDisplay(nodeOf(world, id), world).epoch?.word ?? 'epoch'} ${epoch}`;
    return [
      { ...box, index, says, cells: [cell], isEntry: true, isCommitted: reading.isCommitted(id, 1, index) },
    ];
  }

  function foldOf(id: NodeId, log: LogDisplay, column: LogColumn): RowSlot {
    const { first, last } = column;
    const end = Math.min(last, log.last);
    const count = Math.min(STRIPES, last - first + 1);
    const stripes = Array.from({ length: count }, (_, i) => {
      const index = first + Math.round(((last - first) * i) / (count - 1));
      const cell = cellAt(log, index);
      return cell ? hueOfCell(cell, firstEpoch).ink : index < log.first ? 'var(--mute)' : 'transparent';
    });
    const isCommitted = end >= first && reading.isCommitted(id, first, end);
    const violated = reading.violated().find((index) => first <= index && index <= last);
    const status = violated
      ? `, ${reading.names.violation} at ${violated}`
      : isCommitted
        ? `, ${reading.names.committed}`
        : '';
    return {
      ...boxOf(column),
      ...{ index: last, cells: [], isEntry: false, isCommitted },
      ...(end >= first && { stripes, isViolated: violated !== undefined }),
      isKnown: first <= log.commit && log.commit <= last && !viewModel.hidden?.includes('commitIndex'),
      says: end >= first ? `${id}, entries ${first} to ${end}${status}` : '',
    };
  }

  return layout.ring.map((id, i) => {
    const [node, log] = [nodeOf(world, id), reading.logs.get(id)!];
    const row = layout.heights.rows[i]!;
    const { ends } = layout.heights;
    const height = Math.round(
      row.height < TALL_ROW
        ? row.height - 3
        : clamp(
            row.height - (ends ? 8 : Math.max(18, row.height / 4)),
            32,
            Math.max(34, (ends || row.height > 100 ? 0.95 : 0.74) * pitch),
          ),
    );
    const deleted = reading.deletions.find((one) => one.node === id)?.entries ?? [];
    const covered = columns.filter(({ last }) => last < log.first);
    const canCount = node.up && !(id in world.byzantine) && (row.height - height) / 2 >= DOTS - 2;
    const slotOf = (column: LogColumn): RowSlot => {
      if (column.first < column.last) return foldOf(id, log, column);
      const { first: index } = column;
      const held = reading.entriesAt(id, index);
      const entries: readonly MarkedEntry[] =
        held.length > 0 ? held : deleted.filter((one) => one.index === index);
      const box = boxOf(column);
      const count =
        canCount && held[0] && !knows(log, held[0]) ? viewModel.votes?.(node, index, world) : undefined;
      // The number that is needed may be what an open question asks for.
      const votes =
        count && count.had + count.needed > 0 ? { ...count, ...(hidesHints && { needed: 0 }) } : undefined;
      const counted =
        votes && `${votes.name}: ${votes.had}${votes.needed > votes.had ? `, needs ${votes.needed}` : ''}`;
      return {
        ...{ ...box, index, votes },
        cells: entries.map((entry) => cellIn(entry, { ...box, height: height / entries.length }, style)),
        isCommitted: held[0]?.marks.includes('committed') === true,
        isEntry: held.length > 0,
        says: [...entries.map(({ says }) => says), counted ?? []].flat().join('; '),
      };
    };
    const pointers = source.pointers.flatMap(({ kind, by, on, index }) => {
      const end = columns.at(-1)!;
      // An arrow is drawn at a column's left edge, so it also fits just past the last column.
      const isPast = kind === 'next' && index === end.last + 1;
      const column = isPast
        ? { left: end.left + end.width, width: gap }
        : columns.find(({ first, last }) => first === index && last === index);
      return on === id && column
        ? { kind, by, ...boxOf(column), says: `${kind}Index ${index} at ${by}` }
        : [];
    });
    return {
      ...{ id, height, pointers },
      top: Math.round(row.top + (row.height - height) / 2),
      recedes: !node.up || (ends !== undefined && !ends.includes(i)),
      slots: [...snapshotOf(id, log, covered, height), ...columns.slice(covered.length).map(slotOf)],
    };
  });
}

export interface RegionPiece {
  readonly key: string;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The stretches of a row's committed slots, as their left and right edges. */
function stretchesIn({ slots }: RowShape, margin: number): readonly (readonly [number, number])[] {
  const stretches: [number, number][] = [];
  for (const [i, { left, width, isCommitted }] of slots.entries()) {
    if (isCommitted && !slots[i - 1]?.isCommitted) stretches.push([left - margin, 0]);
    if (isCommitted) stretches.at(-1)![1] = left + width + margin;
  }
  return stretches;
}

/** Overlapping rectangles that together surround the committed entries, across all rows that touch. */
export function regionOf(rows: readonly RowShape[], { heights }: RowFrame): readonly RegionPiece[] {
  const [first, second] = rows[0]!.slots;
  const margin = second ? Math.min(3, Math.floor((second.left - first!.left - first!.width) / 2)) : 3;
  const stretches = rows.map((row) => stretchesIn(row, margin));
  return rows.flatMap((row, i) => {
    const touches = heights.rows[i + 1]?.top === heights.rows[i]!.top + heights.rows[i]!.height;
    const pieceOf = (key: string, left: number, right: number, to: RowShape): RegionPiece => {
      const pad = row.height < 32 ? 1 : 3;
      return {
        key: `${row.id} ${key}`,
        left,
        top: row.top - pad,
        width: right - left,
        height: to.top + to.height - row.top + 2 * pad,
      };
    };
    return stretches[i]!.flatMap(([left, right], j) => [
      pieceOf(`${j}`, left, right, row),
      ...(touches ? stretches[i + 1]! : []).flatMap(([from, to], k) =>
        Math.min(right, to) - Math.max(left, from) > 2 * margin
          ? pieceOf(`${j} ${rows[i + 1]!.id} ${k}`, Math.max(left, from), Math.min(right, to), rows[i + 1]!)
          : [],
      ),
    ]);
  });
}
