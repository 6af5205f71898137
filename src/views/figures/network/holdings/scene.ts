/** What each node holds: a few entries of its log, and below them what it has lost, what it has counted, or its role. */
import type { Facts } from '../../../../engine/facts.ts';
import {
  type LogCell,
  type LogDisplay,
  shownViolations,
  type ViewModel,
} from '../../../../engine/view-model.ts';
import { type Node, type NodeId, nodeOf } from '../../../../engine/world.ts';
import { deletionsIn } from '../../../../simulator/timeline/deletions.ts';
import type { Branch, Moment } from '../../../../simulator/timeline/timeline.ts';
import type { Annotations } from '../../../shared/arrows/annotations.ts';
import type { Footprint } from '../../../shared/arrows/placement.ts';
import type { Point } from '../../../shared/drawing/geometry.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import { CELL_GAP, cellHeight, type CellShape, cellShapeOf } from '../../../shared/value/cell-shape.ts';
import type { HoldingsPlace, NetworkLayout } from '../layout.ts';
import type { NodeShape } from '../node-shape.ts';
import { INDEX_LINE, STATUS_LINE } from './layout.ts';
import { type Status, statusOf } from './status.ts';
import { cellAt, type HeldColumn, columnsAround } from './window.ts';
import type { Subject } from '../../../../simulator/timeline/subject.ts';
import { isDecided } from '../../../shared/value/is-decided.ts';

/** `committed` is a fact about the cluster, and `known` is the last entry that this server knows it of. */
export type CellMark =
  | 'committed'
  | 'known'
  | 'known further'
  | 'violation'
  | 'deleted'
  | 'named'
  | NonNullable<LogCell['kind']>;

export interface HeldCell extends CellShape {
  readonly marks: readonly CellMark[];
}

export interface Slot extends HeldColumn {
  readonly cell: HeldCell | undefined;
  /** A snapshot has replaced the entry. */
  readonly isCompacted: boolean;
  /** Stands below the cell: the entry that it overwrote, or what a lying leader told others. */
  readonly rival: HeldCell | undefined;
}

export interface HoldingsShape {
  readonly id: NodeId;
  readonly place: HoldingsPlace;
  /** The center of its node. */
  readonly from: Point;
  readonly hasIndexes: boolean;
  /** Its log has entries before those shown, and after them. */
  readonly hasEarlier: boolean;
  readonly hasMore: boolean;
  readonly cellHeight: number;
  readonly slots: readonly Slot[];
  readonly status: Status | undefined;
  readonly says: string;
}

export interface HoldingsScene {
  readonly shapes: readonly HoldingsShape[];
  /** The marks in the picture, with their names. */
  readonly key: readonly (readonly [mark: CellMark, name: string])[];
  /** The author's labels for entries. */
  readonly notes: Annotations['notes'];
  readonly footprints: readonly Footprint[];
}

export interface HoldingsSource {
  readonly moment: Moment;
  readonly branch?: Branch | undefined;
  readonly facts: Facts;
  readonly viewModel: ViewModel;
}

/** Outside a stop, a deleted entry stays for this many events. */
const LINGER = 16;
/** How far back from the end of the logs a violation is looked for. */
const DEPTH = 8;

const knows = (log: LogDisplay, cell: LogCell): boolean => cell.known === true || cell.index <= log.commit;

/** Whether servers take different entries at an index to be committed. */
const isDisputed = (logs: readonly LogDisplay[], index: number): boolean =>
  new Set(
    logs.flatMap((log) => {
      const cell = cellAt(log, index);
      return cell && knows(log, cell) ? cell.text : [];
    }),
  ).size > 1;

/** The part of its place that a shape fills. */
function footprintOf({ place, slots, status }: HoldingsShape): Footprint {
  const width = Math.max(
    status?.width ?? 0,
    slots.reduce((sum, slot) => sum + slot.width + CELL_GAP, 0),
  );
  const unused = slots.length > 0 && !status && !slots.some(({ rival }) => rival) ? STATUS_LINE - 4 : 0;
  const x = place.x + ({ left: 1, below: 0, right: -1 }[place.side] * (place.width - width)) / 2;
  if (slots.length > 0) return { x, y: place.y - unused / 2, width, height: place.height - unused };
  return {
    x,
    y: place.y - (place.side === 'below' ? (place.height - STATUS_LINE) / 2 : 0),
    width,
    height: STATUS_LINE,
  };
}

/** `em` is the size of the figure's smallest text. */
export function holdingsScene(
  { moment, branch, facts, viewModel }: HoldingsSource,
  layout: NetworkLayout,
  nodes: readonly NodeShape[],
  marks: Marks,
  em: number,
): HoldingsScene {
  const { world, index: now } = moment;
  const { hidesHints } = marks;
  const subject = marks.subject && now <= marks.subject.at ? marks.subject : undefined;
  const reached = subject?.at === now ? subject : undefined;
  const logs = new Map(
    layout.ring.flatMap((id) => {
      const log = viewModel.log(nodeOf(world, id));
      return log ? [[id, log] as const] : [];
    }),
  );
  const correct = [...logs].flatMap(([id, log]) => (id in world.byzantine ? [] : log));
  const decided = hidesHints ? undefined : viewModel.decided?.(world, moment.history);
  const recent: Subject['deletions'] =
    subject?.deletions ?? (branch ? deletionsIn(facts, branch, now - LINGER, now) : []);
  const deletions = recent
    .filter(({ at }) => at <= now)
    .flatMap((deletion) => {
      const log = viewModel.log(deletion.before);
      return log ? { ...deletion, node: deletion.before.id, log } : [];
    });
  const lies = world.inFlight
    .filter(({ from }) => from in world.byzantine)
    .map((message) => ({
      from: message.from,
      cells: viewModel.messageDisplay(message, world).cells ?? [],
    }));

  // A liar can claim any index, so it takes the window at most one beyond the others.
  const longest = Math.max(
    0,
    ...correct.map((log) => log.last),
    ...deletions.flatMap(({ indexes }) => indexes),
  );
  const isAhead = lies.some(({ cells }) => cells.some(({ index }) => index === longest + 1));
  const last = longest + Number(isAhead);
  const isBroken = !hidesHints && shownViolations(viewModel, moment.broken).length > 0;
  const isViolated = (index: number): boolean =>
    isBroken && (decided?.at(index)?.lost === true || isDisputed(correct, index));
  const named = subject?.entries.map(({ indexes }) => indexes[0]!) ?? [];
  const carried = (subject?.messages ?? []).flatMap(({ message, sent }) =>
    sent.index <= now ? (viewModel.messageDisplay(message, sent.world).cells?.at(-1)?.index ?? []) : [],
  );
  const violated = Array.from({ length: Math.min(DEPTH, last) }, (_, i) => last - i).filter(isViolated);
  const focus =
    [named, violated, deletions.map(({ indexes }) => indexes[0]!), carried].find(
      ({ length }) => length > 0,
    ) ?? [];
  const style = {
    fontSize: layout.cellSize!,
    room: layout.places.get(layout.ring[0]!)!.holdings!.width,
    firstEpoch: viewModel.firstEpoch,
  };
  const columns = columnsAround(
    Math.min(last, ...focus),
    last,
    [...logs.values(), ...deletions.map(({ log }) => log)],
    style,
  );

  /** What a liar seems to hold. For its own epoch, a leader shows what it told the others, whatever it has stored. */
  const storiesOf = (node: Node, log: LogDisplay, index: number): readonly LogCell[] => {
    const { epoch, leads } = facts.node(node, world);
    const own = cellAt(log, index);
    if (!leads || (own && own.epoch !== epoch)) return own ? [own] : [];
    return [
      ...correct.map((other) => cellAt(other, index)),
      ...lies.flatMap(({ from, cells }) => (from === node.id ? cells : [])),
    ]
      .filter((cell): cell is LogCell => cell?.index === index && cell.epoch === epoch)
      .sort((a, b) => (a.text < b.text ? -1 : 1));
  };

  function slotOf(node: Node, log: LogDisplay, column: HeldColumn): Slot {
    const { index } = column;
    const isLiar = node.id in world.byzantine;
    const stories = isLiar ? storiesOf(node, log, index) : [];
    const entry = isLiar ? stories[0] : cellAt(log, index);
    const deletion = deletions.find((one) => one.node === node.id && one.indexes.includes(index));
    const other = isLiar ? stories.find(({ text }) => text !== entry!.text) : deletion?.log.cell(index);
    const held = (cell: LogCell, ...all: readonly (CellMark | false | undefined)[]): HeldCell => {
      const shape = cellShapeOf(cell, style);
      return {
        ...shape,
        width: Math.max(shape.width, column.width),
        marks: all.filter((mark) => typeof mark === 'string'),
      };
    };
    const common = decided?.at(index);
    const isCommon = (cell: LogCell): boolean => isDecided(cell, log, decided);
    const rival =
      // Beside a violation, only the loss of the committed entry matters.
      other && other.text !== entry?.text && (isLiar || !isViolated(index) || isCommon(other))
        ? held(other, !isLiar && 'deleted', !isLiar && isViolated(index) && isCommon(other) && 'committed')
        : undefined;
    const cell =
      entry &&
      (isLiar
        ? held(entry)
        : held(
            entry,
            entry.kind,
            isCommon(entry) && 'committed',
            isViolated(index) &&
              (knows(log, entry) || (common !== undefined && !isCommon(entry))) &&
              'violation',
            !viewModel.hidden?.includes('commitIndex') &&
              (index === log.commit
                ? 'known'
                : column === columns.at(-1) && index < log.commit && 'known further'),
            reached?.entries.some((one) => one.node === node.id && one.indexes.includes(index)) && 'named',
          ));
    const width = Math.max(column.width, cell?.width ?? 0);
    return {
      index,
      width,
      isCompacted: index < log.first,
      cell: cell ?? rival,
      rival: cell && rival && { ...rival, fontSize: 13, height: STATUS_LINE - 3 },
    };
  }

  const contested = nodes.flatMap(({ mark, clock }) => (mark === 'question' ? clock : []));
  const reads = hidesHints ? undefined : nodes.find((node) => node.reads !== undefined)?.reads;
  const names: Partial<Record<CellMark, string | undefined>> = {
    violation: 'violation',
    committed: decided?.word,
    known: correct[0]?.commitName ?? 'known here',
  };
  const shapes = nodes.flatMap((shape): readonly HoldingsShape[] => {
    const { id } = shape;
    const place = layout.places.get(id)!.holdings;
    if (!place) return [];
    const [node, log] = [nodeOf(world, id), logs.get(id)];
    const slots = log ? columns.map((column) => slotOf(node, log, column)) : [];
    const entries = log ? columns.flatMap(({ index }) => cellAt(log, index) ?? []) : [];
    const counted =
      node.up && !(id in world.byzantine)
        ? [...entries.filter((entry) => !knows(log!, entry)), ...entries.slice(-1)]
        : [];
    const votes = counted.flatMap((entry) => {
      const count = viewModel.votes?.(node, entry.index, world);
      return count
        ? {
            ...count,
            hue: cellShapeOf(entry, style).hue,
            isOver: knows(log!, entry),
            of: entries.length > 1 ? entry.text : undefined,
            ...(hidesHints && { needed: 0 }),
          }
        : [];
    })[0];
    const value =
      reads !== undefined && node.up ? viewModel.machine(node).find(([key]) => key === reads) : undefined;
    const status = slots.some(({ rival }) => rival)
      ? undefined
      : statusOf(shape, {
          ...{ votes, em, hidesHints, room: place.width, isBrief: layout.tight },
          value: value?.join('='),
          end: log && log.last > 0 && log.last < (columns[0]?.index ?? 0) ? log.last : undefined,
          isSubject: contested.includes(shape.clock) || (last === 0 && marks.nodes.has(id)),
        });
    const says = slots.flatMap(({ index, cell, rival }) =>
      [cell, rival].flatMap((one) =>
        one
          ? [
              `${index}: ${one.text}`,
              ...one.marks.flatMap((mark) => (mark === 'named' ? [] : (names[mark] ?? mark))),
            ].join(', ')
          : [],
      ),
    );
    return slots.length > 0 || status
      ? [
          {
            ...{ id, place, slots, status },
            from: shape.at,
            hasEarlier: log !== undefined && log.last > 0 && (columns[0]?.index ?? 0) > 1,
            hasMore: log !== undefined && log.last > (columns.at(-1)?.index ?? 0),
            hasIndexes: id === layout.ring[0],
            cellHeight: cellHeight(style.fontSize),
            says: `${id}: ${[...says, status?.says ?? []].flat().join('; ') || 'no entry here'}`,
          },
        ]
      : [];
  });
  const shown = new Set(shapes.flatMap(({ slots }) => slots.flatMap(({ cell }) => cell?.marks ?? [])));
  const labeled = reached ? [...reached.entries, ...deletions] : [];
  return {
    shapes,
    key: (Object.entries(names) as [CellMark, string][]).filter(([mark]) => shown.has(mark)),
    footprints: shapes.map(footprintOf),
    notes: labeled.flatMap(({ node, indexes, label }, i) => {
      const shape = shapes.find(({ id }) => id === node);
      const slot = shape?.slots.findIndex(({ index }) => indexes.includes(index)) ?? -1;
      if (!label || slot < 0 || labeled.findIndex((one) => one.label === label) < i) return [];
      const { x, y, width } = footprintOf({ ...shape!, status: undefined });
      const at = {
        x: x + width * ((slot + 0.5) / columns.length - 0.5),
        y: y + (shape!.hasIndexes ? INDEX_LINE / 2 : 0),
      };
      return { node, text: label, at };
    }),
  };
}
