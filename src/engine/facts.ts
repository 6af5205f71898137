/**
 * What a protocol's states and events mean, free of any wording. Logic reads these records and never the view model,
 * so rewording cannot change behavior.
 */
import type { IndexedLog, CollectedQuorum, Value, EntryFacts } from './declarations.ts';
import type { RunEvent } from './event.ts';
import { sameContent } from './fingerprint.ts';
import type { KeyEvent } from './key-event.ts';
import type { Message, Node, NodeId, World } from './world.ts';

export interface NodeFacts {
  readonly role: string;
  /** A node that is down neither leads nor elects. */
  readonly leads: boolean;
  readonly isElecting: boolean;
  readonly epoch: number | undefined;
  readonly vote: NonNullable<Value> | undefined;
  readonly decision: NonNullable<Value> | undefined;
}

export interface LogFacts extends IndexedLog {
  /** How far the node knows the log to be committed. */
  readonly committed: number;
}

export interface CommittedEntry {
  /** As in the nodes' logs. */
  readonly value: Value;
  readonly epoch?: number | undefined;
  /** It has been overwritten since. */
  readonly lost?: boolean;
}

export interface CommittedLog<E = CommittedEntry> {
  /** Every entry up to this position is committed. */
  readonly through: number;
  /** `Commitment.bySlot`, for a protocol that says so only in its drawn logs. */
  readonly bySlot?: boolean;
  at(this: void, position: number): E | undefined;
}

/** A replicated log's condition for commitment. */
export interface Commitment<W = World, H = unknown> {
  /** The entries that meet it, whether or not any node knows that yet. */
  readonly log: (world: W, history: H) => CommittedLog;
  /** Positions are decided one by one, so copies of a value are the same entry whatever their epochs. */
  readonly bySlot?: boolean;
  /** A leader counts the copies only of entries of its own epoch. */
  readonly countsOwnEpoch?: boolean;
}

/** The facts of single states. All are pure functions. */
export interface StateFacts {
  node(this: void, node: Node, world: World): NodeFacts;
  /** Undefined for a kind that keeps no log. */
  log(this: void, node: Node): LogFacts | undefined;
  /** The declared quorums. `waitsOf` adds those of `whenEnough` rules. */
  quorums(this: void, node: Node, world: World): readonly CollectedQuorum[];
}

export interface Facts extends StateFacts {
  /** Whether the message turns down a request. */
  isRefusal(this: void, message: Message, world: World): boolean;
  /** `is` and `was` are the history after and before the event. */
  keyEvent(this: void, event: RunEvent, is: unknown, was: unknown): KeyEvent | undefined;
}

/** How a protocol recognizes its key events. */
export type KeyEventFinder = (
  event: RunEvent,
  context: { readonly facts: StateFacts; readonly is: unknown; readonly was: unknown },
) => KeyEvent | undefined;

export const isSameValue = (a: Value, b: Value): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && sameContent(a, b));

type Copy = Pick<CommittedEntry, 'value' | 'epoch'> | undefined;

/**
 * Whether two entries at one position are the same. Unless positions are decided `bySlot`, the same command in another
 * epoch is a client's retry. An entry is committed if it is the same as the `Commitment`'s.
 */
export const isSameEntry = (a: Copy, b: Copy, bySlot: boolean | undefined): boolean =>
  a !== undefined &&
  b !== undefined &&
  isSameValue(a.value, b.value) &&
  (bySlot === true || (a.epoch ?? b.epoch) === (b.epoch ?? a.epoch));

export const entryAt = (log: LogFacts | undefined, position: number): EntryFacts | undefined =>
  log && position >= log.first && position <= log.last ? log.entry(position) : undefined;

export interface Leader {
  readonly id: NodeId;
  readonly epoch: number;
}

/** The nodes that consider themselves leader, in cluster order. */
export function leadersOf(facts: StateFacts, world: World): readonly Leader[] {
  const leaders: Leader[] = [];
  for (const node of world.nodes) {
    const { leads, epoch = 0 } = facts.node(node, world);
    if (leads) leaders.push({ id: node.id, epoch });
  }
  return leaders;
}

/** The first of the highest epoch. */
export const newestOf = (leaders: readonly Leader[]): Leader | undefined =>
  leaders.reduce<Leader | undefined>(
    (best, one) => (best && best.epoch >= one.epoch ? best : one),
    undefined,
  );

export const keepsLogs = (facts: StateFacts, { nodes }: World): boolean =>
  nodes.some((node) => facts.log(node) !== undefined);
