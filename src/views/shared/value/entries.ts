/** Decides how each entry of a log is marked and what is said about it. Every picture of a log asks here. */
import { isSameEntry, type StateFacts } from '../../../engine/facts.ts';
import {
  type Decided,
  type DecidedCell,
  type LogCell,
  type LogDisplay,
  shownViolations,
  type ViewModel,
} from '../../../engine/view-model.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { type Deletion, deletionsIn } from '../../../simulator/timeline/deletions.ts';
import { runStart } from '../../../simulator/timeline/messages.ts';
import type { Labeled } from '../../../simulator/timeline/subject.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import type { Marks } from '../subject/marks.ts';

/** `committed` is a fact about the cluster. `known` is a server's bookmark: the last entry that it knows this of, or one beyond a gap. */
export type EntryMark =
  | 'committed'
  | 'known'
  | 'conflict'
  | 'unsynced'
  | 'violation'
  | 'deleted'
  | 'named'
  | NonNullable<LogCell['kind']>;

export interface MarkedEntry extends LogCell {
  readonly marks: readonly EntryMark[];
  /** The entry's epoch, or the node that found its block, in words. Empty if it has neither. */
  readonly origin: string;
  /** The accessible description. */
  readonly says: string;
}

export interface LogSource {
  readonly moment: Pick<Moment, 'world' | 'history' | 'index' | 'broken'>;
  readonly branch?: Branch | undefined;
  readonly facts: StateFacts;
  readonly viewModel: ViewModel;
}

/** What a node has just removed from its log. */
export interface DeletedEntries extends Labeled<Pick<Deletion, 'at' | 'isLost'>> {
  readonly node: NodeId;
  readonly entries: readonly MarkedEntry[];
}

interface Comparison {
  readonly index: number;
  readonly isDisputed: boolean;
  readonly strays: readonly NodeId[];
}

export interface LogReading {
  /** In the order of the cluster. */
  readonly logs: ReadonlyMap<NodeId, LogDisplay>;
  /** The last index to draw. A liar can claim any, so it counts for at most one beyond the others. */
  readonly last: number;
  /** While a question is open, it is as the reader last saw it. Undefined if that is nothing, or the protocol decides nothing. */
  readonly decided: Decided | undefined;
  readonly deletions: readonly DeletedEntries[];
  /** The protocol's words for the marks. */
  readonly names: Readonly<Record<EntryMark, string>>;
  /** The indexes at which a committed entry is lost, two servers know of different ones, or a property is violated. Ascending. */
  violated(this: void): readonly number[];
  isViolated(this: void, index: number): boolean;
  /** Whether a node holds the committed entry at every one of these indexes, and none of them is violated. */
  isCommitted(this: void, node: NodeId, first: number, last: number): boolean;
  /** The entry at an index, if any. A liar that has told two stories about it has two. */
  entriesAt(this: void, node: NodeId, index: number): readonly MarkedEntry[];
}

const NAMES = {
  conflict: 'conflict',
  unsynced: 'not on disk',
  violation: 'violation',
  deleted: 'deleted',
  named: '',
  noop: 'no-op',
  members: 'configuration',
  forced: 'adopted from an earlier leader',
  'pre-prepared': 'pre-prepared',
  prepared: 'prepared',
};

/** Outside a stop, a deleted entry stays for this many events. */
const LINGER = 16;

export const cellAt = (log: LogDisplay, index: number): LogCell | undefined =>
  index >= log.first && index <= log.last ? log.cell(index) : undefined;

export const knows = (log: LogDisplay, cell: LogCell): boolean => cell.known ?? cell.index <= log.commit;

export const isSameCell = ({ bySlot }: LogDisplay, a: DecidedCell, b: DecidedCell | undefined): boolean =>
  isSameEntry({ value: a.text, epoch: a.epoch }, b && { value: b.text, epoch: b.epoch }, bySlot);

/** The nodes that have a log. */
export const logsIn = (world: World, viewModel: ViewModel): ReadonlyMap<NodeId, LogDisplay> =>
  new Map(
    world.nodes.flatMap((node) => {
      const log = viewModel.log(node);
      return log ? [[node.id, log] as const] : [];
    }),
  );

export function readLogs({ moment, branch, facts, viewModel }: LogSource, marks: Marks): LogReading {
  const { world, index: now } = moment;
  const { seen = -1 } = marks;
  const hidesHints = marks.hidesHints === true && seen !== now;
  const subject = marks.subject && now <= marks.subject.at ? marks.subject : undefined;
  const logs = logsIn(world, viewModel);
  const nodes = [...logs].map(([id, log]) => ({ id, log, ...facts.node(nodeOf(world, id), world) }));
  const correct = nodes.filter(({ id }) => !(id in world.byzantine));
  const whole = viewModel.decided?.(world, moment.history);
  const earlier = hidesHints && branch && seen >= runStart(branch, now) && branch.moments[seen];
  const decided = earlier
    ? viewModel.decided?.(earlier.world, earlier.history)
    : hidesHints
      ? undefined
      : whole;
  const committed = whole?.word.replace('executed', 'committed') ?? 'committed';
  const names = { ...NAMES, committed, known: nodes[0]?.log.commitName ?? `known to be ${committed}` };
  const epochWord = nodes[0] && viewModel.nodeDisplay(nodeOf(world, nodes[0].id), world).epoch?.word;
  const hasEpoch = ({ epoch }: LogCell): boolean => epoch >= (viewModel.firstEpoch ?? 1);
  // A stale leader may coexist with a new one.
  const [leader] = nodes.filter(({ leads }) => leads).sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0));
  const lies = world.inFlight
    .filter(({ from }) => from in world.byzantine)
    .map((message) => ({ from: message.from, cells: viewModel.messageDisplay(message, world).cells ?? [] }));

  /** Whether a server's entry is the one that is committed at its index, whether or not the server knows. */
  const isDecided = (log: LogDisplay, cell: LogCell): boolean =>
    isSameCell(log, cell, decided?.at(cell.index));

  const broken = hidesHints ? [] : shownViolations(viewModel, moment.broken);
  const isBroken = broken.length > 0;

  /** Compares the copies at an index. `strays` are the nodes that lack the committed entry there. */
  function compare(index: number): Comparison {
    const common = decided?.at(index);
    const strays: NodeId[] = [];
    let [isDisputed, known] = [common?.lost === true, undefined as string | undefined];
    for (const { id, log } of correct) {
      const cell = cellAt(log, index);
      if (cell ? !isSameCell(log, cell, common) : index >= log.first) strays.push(id);
      if (cell && knows(log, cell) && (known ??= cell.text) !== cell.text) isDisputed = true;
    }
    return { index, isDisputed, strays };
  }
  const isViolated = (index: number): boolean => isBroken && compare(index).isDisputed;

  // After a violation no entry vouches for another, so a picture that folds them has to compare them all.
  let flaws: readonly Comparison[] | undefined;
  const isNamedByViolation = (index: number): boolean => broken.some((one) => one.index === index);
  const end = isBroken ? Math.max(decided?.through ?? 0, ...correct.map(({ log }) => log.last)) : 0;
  const allFlaws = (): readonly Comparison[] =>
    (flaws ??= Array.from({ length: end }, (_, i) => compare(i + 1))
      .map((one) => (isNamedByViolation(one.index) ? { ...one, isDisputed: true } : one))
      .filter(({ isDisputed, strays }) => isDisputed || strays.length > 0));
  const violated = (): readonly number[] =>
    allFlaws().flatMap(({ index, isDisputed }) => (isDisputed ? index : []));

  function isCommitted(id: NodeId, first: number, last: number): boolean {
    const log = logs.get(id)!;
    const spoils = ({ index, isDisputed, strays }: Comparison): boolean =>
      first <= index && index <= last && (isDisputed || strays.includes(id));
    if (!decided || allFlaws().some(spoils)) return false;
    // An entry vouches for those before it. Slots do not, beyond what the server knows.
    const from = log.bySlot ? Math.min(last, Math.max(first, log.commit + 1)) : last;
    for (let index = last; index >= Math.max(from, log.first); index--) {
      const cell = cellAt(log, index);
      if (!cell || id in world.byzantine || !isDecided(log, cell)) return false;
    }
    return true;
  }

  /** Whether the leader will overwrite it. It cannot overwrite the log of a node in a later epoch. */
  function conflicts({ id, log, epoch = 0 }: (typeof nodes)[number], cell: LogCell): boolean {
    if (hidesHints || !leader || leader.id === id || leader.id in world.byzantine) return false;
    const own = epoch <= (leader.epoch ?? 0) && cellAt(leader.log, cell.index);
    // A placeholder has no epoch to conflict with.
    return own ? (log.bySlot ? own.text !== cell.text : hasEpoch(cell) && own.epoch !== cell.epoch) : false;
  }

  function isUnsynced(id: NodeId, cell: LogCell): boolean {
    const node = nodeOf(world, id);
    const state = node.faults?.synced;
    const disk = state === undefined ? undefined : viewModel.log({ ...node, state });
    const stored = disk && cellAt(disk, cell.index);
    return disk !== undefined && (stored?.epoch !== cell.epoch || stored.text !== cell.text);
  }

  function marked(
    id: NodeId,
    cell: LogCell,
    ...all: readonly (EntryMark | false | undefined)[]
  ): MarkedEntry {
    const log = logs.get(id)!;
    const own = all.filter((mark) => typeof mark === 'string');
    const place = `${id}, ${log.bySlot ? 'slot' : 'entry'} ${cell.index}`;
    const origin = cell.finder
      ? `found by ${cell.finder}`
      : epochWord && hasEpoch(cell)
        ? `${epochWord} ${cell.epoch}`
        : '';
    const words = own.map((mark) => (mark === 'conflict' ? `conflicts with ${leader!.id}` : names[mark]));
    const client = own.includes('committed') && decided?.at(cell.index)?.repliedTo;
    if (client) words.push(`reported to ${client}`);
    return {
      ...cell,
      marks: own,
      origin,
      says: [`${place}${origin && `, ${origin}`}: ${cell.text}`, ...words].filter(Boolean).join(', '),
    };
  }

  /** What a liar seems to hold. For its own epoch, a leader shows what it told the others, whatever it has stored. */
  function storiesOf({ id, log, epoch, leads }: (typeof nodes)[number], index: number): readonly LogCell[] {
    const own = cellAt(log, index);
    if (!leads || (own && own.epoch !== epoch)) return own ? [own] : [];
    const [first, ...others] = [
      ...correct.map((other) => cellAt(other.log, index)),
      ...lies.flatMap(({ from, cells }) => (from === id ? cells : [])),
    ]
      .filter((cell): cell is LogCell => cell?.index === index && cell.epoch === epoch)
      .sort((a, b) => (a.text < b.text ? -1 : 1));
    return first ? [first, ...others.filter(({ text }) => text !== first.text).slice(0, 1)] : [];
  }

  function entriesAt(id: NodeId, index: number): readonly MarkedEntry[] {
    const node = nodes.find((one) => one.id === id)!;
    if (id in world.byzantine) return storiesOf(node, index).map((cell) => marked(id, cell));
    const { log } = node;
    const cell = cellAt(log, index);
    if (!cell) return [];
    const isCommon = isDecided(log, cell);
    const isNamed =
      subject?.at === now && subject.entries.some((one) => one.node === id && one.indexes.includes(index));
    return [
      marked(
        id,
        cell,
        cell.kind,
        isUnsynced(id, cell) && 'unsynced',
        isCommon && 'committed',
        index >= log.commit && knows(log, cell) && !viewModel.hidden?.includes('commitIndex') && 'known',
        conflicts(node, cell) && 'conflict',
        isViolated(index) && (knows(log, cell) || (decided?.at(index) && !isCommon)) && 'violation',
        (isNamed || marks.texts.has(cell.text)) && 'named',
      ),
    ];
  }

  const recent: readonly Labeled<Deletion>[] =
    subject?.deletions ?? (branch ? deletionsIn(facts, branch, now - LINGER, now) : []);
  const deletions = recent.flatMap(({ before, indexes, ...deletion }): readonly DeletedEntries[] => {
    const log = deletion.at <= now && logs.has(before.id) && viewModel.log(before);
    if (!log) return [];
    const entries = indexes
      .flatMap((index) => cellAt(log, index) ?? [])
      .map((cell) => {
        const isLoss = isViolated(cell.index) && isDecided(log, cell);
        return marked(before.id, cell, isLoss && 'committed', 'deleted');
      });
    return [{ ...deletion, node: before.id, entries }];
  });
  const longest = Math.max(
    0,
    ...correct.map(({ log }) => log.last),
    ...deletions.map(({ entries }) => entries.at(-1)?.index ?? 0),
  );
  const isAhead = lies.some(({ cells }) => cells.some(({ index }) => index === longest + 1));
  return {
    logs,
    last: longest + Number(isAhead),
    decided,
    deletions,
    names,
    violated,
    isViolated,
    isCommitted,
    entriesAt,
  };
}
