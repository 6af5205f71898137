/** Which entries each server shows. Its last one is always among them, so that no log looks shorter than it is. */
import type { NodeId } from '../../../../engine/world.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import { type CellShape, cellShapeOf, type CellStyle } from '../../../shared/value/cell-shape.ts';
import type { MarkedEntry, LogReading, LogSource } from '../../../shared/value/entries.ts';
import { OMITTED, STATUS_LINE } from './layout.ts';
import { omittedBefore, indexesUpTo } from './window.ts';

export interface Slot {
  readonly index: number;
  /** The width of the widest entry with this index, in px. */
  readonly width: number;
  /** How many entries are left out just before it. */
  readonly omitted: number;
  readonly cell: CellShape | undefined;
  /** Stands below the cell: the entry that it overwrote, or what a lying leader told others. */
  readonly rival: CellShape | undefined;
  readonly isCommitted: boolean;
  readonly says: string;
}

/** How far back from the end of the logs a violation is looked for. */
const DEPTH = 8;
/** A cell may always be this wide, in px, which holds `X=12`. */
const NARROWEST = 50;

/** The first index that the picture is about; Infinity if there is none. */
function focusOf({ moment, viewModel }: LogSource, reading: LogReading, marks: Marks): number {
  const { last, deletions, isViolated } = reading;
  const subject = marks.subject && moment.index <= marks.subject.at ? marks.subject : undefined;
  const carried = (subject?.messages ?? []).flatMap(({ message, sent }) =>
    sent.index <= moment.index
      ? (viewModel.messageDisplay(message, sent.world).cells?.at(-1)?.index ?? [])
      : [],
  );
  const [indexes = []] = [
    subject?.entries.flatMap((entries) => entries.indexes) ?? [],
    Array.from({ length: Math.min(DEPTH, last) }, (_, i) => last - i).filter(isViolated),
    deletions.flatMap(({ entries }) => entries[0]?.index ?? []),
    carried,
  ].filter(({ length }) => length > 0);
  return Math.min(...indexes);
}

/** All logs show the same indexes, except one that ends before them. `style.room` is the width of a whole log. */
export function slotsOf(
  source: LogSource,
  reading: LogReading,
  marks: Marks,
  style: CellStyle,
): ReadonlyMap<NodeId, readonly Slot[]> {
  const { logs, last, deletions, entriesAt, isViolated } = reading;
  const shapeOf = (entry: MarkedEntry): CellShape => ({
    ...cellShapeOf(entry, { ...style, room: Math.max(NARROWEST, style.room - OMITTED) }),
    marks: entry.marks,
  });

  /** What a server holds at an index, and then what it has just deleted there. */
  function shownAt(id: NodeId, index: number): readonly MarkedEntry[] {
    const held = entriesAt(id, index);
    const deleted = deletions
      .flatMap(({ node, entries }) => (node === id ? entries : []))
      .filter((entry) => entry.index === index && entry.text !== held[0]?.text)
      // Beside a violation, only the loss of the committed entry matters.
      .filter((entry) => !isViolated(index) || entry.marks.includes('committed'));
    return [...held, ...deleted].slice(0, 2);
  }

  const widths: number[] = [];
  const widthAt = (index: number): number =>
    (widths[last - index] ??= Math.max(
      2 * style.fontSize,
      ...[...logs.keys()].flatMap((id) => shownAt(id, index)).map((entry) => shapeOf(entry).width),
    ));

  function slotOf(id: NodeId, index: number, shown: readonly number[]): Slot {
    const width = widthAt(index);
    const place = { index, width, omitted: omittedBefore(index, shown) };
    const { first, snapshot } = logs.get(id)!;
    if (index < first && snapshot) {
      const cell = cellShapeOf({ text: '' }, style);
      return {
        ...place,
        cell: { ...cell, width, marks: ['snapshot'] },
        rival: undefined,
        isCommitted: reading.isCommitted(id, index, index),
        says: `${id}, entry ${index}: in a ${snapshot.isCheckpoint ? 'checkpoint' : 'snapshot'}`,
      };
    }
    const entries = shownAt(id, index);
    const [cell, rival] = entries.map((entry): CellShape => ({ ...shapeOf(entry), width }));
    return {
      ...{ ...place, cell },
      rival: rival && { ...rival, fontSize: 13, height: STATUS_LINE - 3 },
      isCommitted: entries[0]?.marks.includes('committed') === true && !entries[0].marks.includes('deleted'),
      says: entries.map(({ says }) => says).join('; '),
    };
  }

  const focus = focusOf(source, reading, marks);
  const common = indexesUpTo(last, focus, widthAt, style.room);
  return new Map(
    [...logs].map(([id, log]) => {
      // A liar seems to hold what it has told the others.
      const end = entriesAt(id, last).length > 0 ? last : Math.min(log.last, last);
      const shown = end === 0 || common.includes(end) ? common : indexesUpTo(end, focus, widthAt, style.room);
      const slots = shown.map((index) => slotOf(id, index, shown));
      // Only entries that this log has are left out.
      return [id, slots.map((slot) => (slot.index > end ? { ...slot, omitted: 0 } : slot))];
    }),
  );
}
