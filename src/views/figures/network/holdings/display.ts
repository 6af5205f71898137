/** What each node holds: the end of its log, and below it what it has lost, what it has counted, or its role. */
import { type NodeId, nodeOf } from '../../../../engine/world.ts';
import type { Annotations } from '../../../shared/arrows/annotations.ts';
import type { Footprint } from '../../../shared/arrows/placement.ts';
import type { Point } from '../../../shared/drawing/geometry.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import { CELL_GAP, cellHeight } from '../../../shared/value/cell-shape.ts';
import { cellAt, knows, type LogSource, readLogs } from '../../../shared/value/entries.ts';
import type { HoldingsPlace, NetworkLayout } from '../layout.ts';
import { statusesOf } from '../logs/servers.ts';
import type { NodeShape } from '../node-shape.ts';
import { INDEX_LINE, OMITTED, SEAL_ROW, STATUS_LINE } from './layout.ts';
import type { CountedEntry, sealsOf, SealsShape } from './seals-shape.ts';
import { type Slot, slotsOf } from './slots.ts';
import { type Status, statusOf } from './status.ts';

export interface HoldingsShape {
  readonly id: NodeId;
  readonly place: HoldingsPlace;
  /** The center of its node. */
  readonly from: Point;
  readonly hasIndexes: boolean;
  readonly cellHeight: number;
  readonly slots: readonly Slot[];
  readonly seals: SealsShape | undefined;
  readonly status: Status | undefined;
  readonly isDown: boolean;
  readonly says: string;
}

export interface HoldingsDisplay {
  readonly shapes: readonly HoldingsShape[];
  /** The author's labels for entries. */
  readonly notes: Annotations['notes'];
  readonly footprints: readonly Footprint[];
}

const widthOf = (slots: readonly Slot[]): number =>
  slots.reduce((sum, { width, omitted }) => sum + width + CELL_GAP + (omitted > 0 ? OMITTED : 0), 0);

/** How far below the top of its place a shape's cells end. */
const cellsEnd = (shape: HoldingsShape): number => (shape.hasIndexes ? INDEX_LINE : 0) + shape.cellHeight;

/** The part of its place that a shape fills. */
function footprintOf(shape: HoldingsShape): Footprint {
  const { place, slots, status, seals } = shape;
  const width = seals ? place.width : Math.max(status?.width ?? 0, widthOf(slots));
  const x = place.x + ({ left: 1, below: 0, right: -1 }[place.side] * (place.width - width)) / 2;
  if (slots.length === 0) {
    const y = place.y - (place.side === 'below' ? (place.height - STATUS_LINE) / 2 : 0);
    return { x, y, width, height: STATUS_LINE };
  }
  const line = status || slots.some(({ rival }) => rival) ? STATUS_LINE : 4;
  const height = cellsEnd(shape) + line + SEAL_ROW * (seals?.certificates.length ?? 0);
  return { x, y: place.y - (place.height - height) / 2, width, height };
}

/** `em` is the size of the figure's smallest text. Without `signed`, votes are counted as dots. */
export function holdingsDisplay(
  source: LogSource,
  layout: NetworkLayout,
  nodes: readonly NodeShape[],
  marks: Marks,
  em: number,
  isPlaying = false,
  signed?: typeof sealsOf,
): HoldingsDisplay {
  const { viewModel, moment } = source;
  const { world } = moment;
  const reading = readLogs(source, marks);
  const fontSize = layout.cellSize!;
  const room = layout.places.get(layout.ring[0]!)!.holdings!.width;
  const logs = slotsOf(source, reading, marks, { fontSize, room, firstEpoch: viewModel.firstEpoch });
  const statuses = statusesOf(nodes, world, viewModel, marks);

  /** The entries shown that the server does not know to be committed, and then its last. The first that has votes shows them. */
  function countedAt(id: NodeId, slots: readonly Slot[]): readonly CountedEntry[] {
    const log = reading.logs.get(id);
    if (!log || !nodeOf(world, id).up || id in world.byzantine) return [];
    const held = slots.flatMap(({ index, cell }) => {
      const entry = cellAt(log, index);
      return entry ? { index, text: entry.text, hue: cell!.hue, isOver: knows(log, entry) } : [];
    });
    const entries = held.map(({ text, ...entry }) => ({ ...entry, of: held.length > 1 ? text : undefined }));
    // Whether a count is complete may be what an open question asks for.
    return [...entries.filter(({ isOver }) => !isOver), ...(marks.hidesHints ? [] : entries.slice(-1))];
  }

  const rows = signed && layout.sealRows;
  const hidesNeeded = marks.hidesHints === true;
  const votesAt = (id: NodeId, counted: readonly CountedEntry[]): Parameters<typeof statusOf>[1]['votes'] =>
    counted.flatMap(({ index, ...entry }) => {
      const count = viewModel.votes?.(nodeOf(world, id), index, world);
      return count ? { ...count, ...entry, ...(hidesNeeded && { needed: 0 }) } : [];
    })[0];

  const shapes = nodes.flatMap((shape): readonly HoldingsShape[] => {
    const { id } = shape;
    const place = layout.places.get(id)!.holdings;
    if (!place) return [];
    const slots = logs.get(id) ?? [];
    const hasRival = slots.some(({ rival }) => rival);
    const counted = hasRival ? [] : countedAt(id, slots);
    const words = hasRival
      ? undefined
      : statusOf(shape, {
          ...{ em, isPlaying, room: place.width, isBrief: layout.tight },
          statuses: statuses.get(id)!,
          votes: rows ? undefined : votesAt(id, counted),
        });
    const seals = rows
      ? signed(source, id, counted, { rows, hasWords: !!words, hidesNeeded, room, em })
      : undefined;
    const status = seals?.isOver === false ? undefined : words;
    if (slots.length === 0 && !status) return [];
    const entries = slots.map(({ says }) => says).filter(Boolean);
    const says = [
      ...(entries.length > 0 || slots.length === 0 ? entries : [`${id}: no entries`]),
      seals?.says,
      status?.says,
    ];
    return [
      {
        ...{ id, place, slots, status, seals },
        from: shape.at,
        isDown: !shape.up,
        hasIndexes: id === layout.ring[0],
        cellHeight: cellHeight(fontSize),
        says: (slots.length > 0 ? '' : `${id}: `) + says.filter(Boolean).join('; '),
      },
    ];
  });
  const labeled =
    marks.subject?.at === moment.index
      ? [
          ...marks.subject.entries,
          ...reading.deletions.map((one) => ({ ...one, indexes: one.entries.map(({ index }) => index) })),
        ]
      : [];
  return {
    shapes,
    footprints: shapes.map(footprintOf),
    notes: labeled.flatMap(({ node, indexes, label }, i) => {
      const shape = shapes.find(({ id }) => id === node);
      const slot = shape?.slots.findIndex(({ index }) => indexes.includes(index)) ?? -1;
      if (!shape || !label || slot < 0 || labeled.findIndex((one) => one.label === label) < i) return [];
      const { x, width } = footprintOf({ ...shape, status: undefined, seals: undefined });
      const end = x - width / 2 + widthOf(shape.slots.slice(0, slot + 1));
      const y = shape.place.y - (shape.place.height + shape.cellHeight) / 2 + cellsEnd(shape);
      return { node, text: label, at: { x: end - shape.slots[slot]!.width / 2, y } };
    }),
  };
}
