/** The view model that a protocol provides. Views never branch on the protocol; they query its view model. */
import type { RunEvent } from './event.ts';
import type { KeyEvent } from './key-event.ts';
import type { BoardNode, Ledger, QuorumProgress } from './view-model/ballots.ts';
import type {
  ClientSession,
  Decided,
  EntryCertificate,
  EntryVotes,
  LogComparison,
  LogDisplay,
  Pointer,
} from './view-model/logs.ts';
import type { Electability, Membership } from './view-model/membership.ts';
import type { FaultBound, MessageDisplay, NodeDisplay, Field, Quorum } from './view-model/network.ts';
import type { Operations } from './view-model/operations.ts';
import type { Signal } from './view-model/signal.ts';
import type { AgreementInstance, Phase } from './view-model/phases.ts';
import type { Received } from './view-model/received.ts';
import type { Valency } from './view-model/valency.ts';
import type { Body, Message, Node, NodeId, World } from './world.ts';

export type * from './event.ts';
export type * from './view-model/ballots.ts';
export type * from './view-model/logs.ts';
export type * from './view-model/membership.ts';
export type * from './view-model/network.ts';
export type * from './view-model/operations.ts';
export type * from './view-model/signal.ts';
export type * from './view-model/phases.ts';
export type * from './view-model/received.ts';
export type * from './view-model/valency.ts';

/**
 * The illustrations that can replace the network figure: the generals' camp, ticket machines with their customers, and three
 * processes whose messages the user delivers, with the decisions that are still reachable.
 */
export const SCENERIES = ['camp', 'ticket-office', 'valency'] as const;

/** The queries that views make of a protocol. All must be pure functions. */
export interface ViewModel {
  nodeDisplay(node: Node, world: World): NodeDisplay;
  messageDisplay(message: Message<Body>, world: World): MessageDisplay;
  /** The node's log, or undefined for kinds that keep none. */
  log(node: Node): LogDisplay | undefined;
  /**
   * The committed log as a global observer sees it. `history` is the value kept by the protocol's `History`.
   */
  decided?(world: World, history: unknown): Decided;
  /**
   * How a message is compared with its receiver's log, if it is. `world` is the state before it arrives, and
   * `delivery` is its arrival, if that has happened.
   */
  comparison?(message: Message<Body>, world: World, delivery?: RunEvent): LogComparison | undefined;
  /** What a running node has counted for the entry at `index` of its log, if it counts at all. */
  votes?(node: Node, index: number, world: World): EntryVotes | undefined;
  /** Who has signed those votes, phase by phase. The ring draws this instead of the count, where it fits. */
  certificates?(node: Node, index: number, world: World): readonly EntryCertificate[];
  pointers(world: World): readonly Pointer[];
  fields(node: Node, world: World): readonly Field[];
  /** A small table of what the state machine holds, e.g. `[['X','3']]`; empty for kinds without one. */
  machine(node: Node): readonly (readonly [key: string, value: string])[];
  /**
   * The quorums to highlight: usually those formed by this event, or all current ones if their overlap
   * matters. `history` is the value kept by the protocol's `History` after the event.
   */
  quorums(event: RunEvent, history?: unknown): readonly Quorum[];
  /** The sentence for a key event, or undefined for the default. `is` and `was` are the history after and before it. */
  keyEventText?(key: KeyEvent, event: RunEvent, is: unknown, was: unknown): string | undefined;
  /** Arranges all nodes in rows, from the top. By default the main kind forms a ring. */
  rows?(world: World): readonly (readonly NodeId[])[] | undefined;
  /** The ballots, if any. With `viewer`, it is limited to what that node can know. */
  ledger?(world: World, history: unknown, viewer?: NodeId): Ledger | undefined;
  /** The nodes that are not acceptors, from the left. If there are any, the ballot board is the usual picture. */
  boardNodes?(world: World): readonly BoardNode[];
  /** The responses that each node has counted, in cluster order. */
  quorumProgress?(world: World): readonly QuorumProgress[];
  /** The client sessions in the node's state machine. */
  sessions?(node: Node): readonly ClientSession[];
  /** The cluster configurations; undefined if all nodes have always been members. */
  membership?(world: World): Membership | undefined;
  /** Whether each node could win an election now, in cluster order. */
  electable?(world: World): readonly Electability[];
  /** Queries that only some panels need: their names, and a function that loads them on demand. */
  readonly lazy?: {
    readonly queries: readonly (keyof ViewModel)[];
    readonly load: () => Promise<Partial<ViewModel>>;
  };
  /** What the protocol calls a position in its log: `slot`, `op-number`. Default: `entry`. */
  readonly positionName?: string;
  /** The epoch that gets the first color; earlier ones are neutral. Default: 1. */
  readonly firstEpoch?: number;
  /** The sender's own messages inside this one, such as the PRE-PREPAREs in a NEW-VIEW. */
  embedded?(body: Message['body']): readonly Message['body'][];
  /** Display names of timers and message types, where they differ from the internal ones. Scripts accept both. */
  readonly names?: Readonly<Record<string, string>>;
  /** For a timer whose expiry is no timeout: its item in a node's menu, `Find a block`, and the event, `finds a block`. */
  readonly timerWords?: Readonly<Record<string, { readonly label: string; readonly event: string }>>;
  /** Words a command that is not a client request, to follow the node's name: `is asked to propose cat`. */
  commandInWords?(command: string): string;
  /** The item of a node's menu that gives it a new command. Default: `Request X=1`. */
  commandLabel?(command: string): string;
  /** The phases in which nodes agree, in order. */
  readonly phases?: readonly Phase[];
  /** The title of the message's column in the sequence diagram. Default: its phase, or else its type. */
  phaseOf?(message: Message): string | undefined;
  /** The request or epoch change that a message belongs to, if any. */
  instanceOf?(message: Pick<Message, 'from' | 'to' | 'body'>): AgreementInstance | undefined;
  /** The lab opens with the logs instead of the network. */
  readonly isAboutLogs?: boolean;
  /** Replaces the network figure with an illustration. */
  readonly scenery?: (typeof SCENERIES)[number];
  /** Whether the run is within the protocol's fault bound. */
  faultBound?(world: World, history?: unknown): FaultBound | undefined;
  /** The nodes that the properties do not cover, including those that failed earlier and look correct now. */
  faulty?(world: World, history?: unknown): readonly NodeId[];
  /** A node that takes no part in the run. The camp does not draw it. */
  absentNode?(world: World): NodeId | undefined;
  /** False while the servers never write to each other, so that the theater draws no line between them. */
  isConnected?(world: World): boolean;
  /** The values that each node received, by sender. With `history`, it includes discarded messages. */
  received?(world: World, history?: unknown): Received | undefined;
  /** The history of client operations on a register. */
  operations?(world: World, history: unknown): Operations | undefined;
  /** The decisions that are still reachable. */
  valency?(world: World): Valency | undefined;
  /** The marks and the ids of the properties that a lesson keeps out of the figure. Protocols do not set it. */
  readonly hidden?: readonly string[];
  /** The analog signal and each node's reading of it. */
  signal?(world: World): Signal | undefined;
}

/** The violations that a figure shows. */
export const shownViolations = <V extends { readonly property: string }>(
  { hidden }: Pick<ViewModel, 'hidden'>,
  broken: readonly V[],
): readonly V[] => (hidden ? broken.filter(({ property }) => !hidden.includes(property)) : broken);

/** The display name of a timer or message type. */
export const displayName = ({ names }: Pick<ViewModel, 'names'>, key: string): string => names?.[key] ?? key;
