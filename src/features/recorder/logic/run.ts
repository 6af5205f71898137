/** One recorded test in the terms of Figure 2. Indexes count from 1, and a field that was not understood is undefined. */
import type { NodeId } from '../../../engine/world.ts';
import type { StuckThread } from './format.ts';
import type { RecordedEntry, RecordedLogs } from './log-tree.ts';
import type { RaftField } from './mapping/names.ts';
import type { OwnTest } from './reading/reader.ts';

/** Servers keep the numbers that they have in their author's own output. */
export const serverName = (node: number): NodeId => `S${node}`;

export interface RecordedState {
  readonly currentTerm?: number | undefined;
  readonly votedFor?: NodeId | null | undefined;
  readonly role?: 'follower' | 'candidate' | 'leader' | undefined;
  /** A node of the run's `RecordedLogs`. */
  readonly log?: number | undefined;
  readonly lastIncludedIndex: number;
  readonly commitIndex?: number | undefined;
  readonly matchIndex?: readonly number[] | undefined;
}

export interface RecordedCall {
  /** The position of its `send` among the run's events. */
  readonly sent: number;
  readonly from: number;
  readonly to: number;
  readonly rpc: 'RequestVote' | 'AppendEntries' | 'InstallSnapshot' | undefined;
  /** The RPC's name in the paper, or else its author's. */
  readonly name: string;
  readonly term?: number | undefined;
  /** The entry that it names: a candidate's last, the one before the new entries, or a snapshot's last. */
  readonly logIndex?: number | undefined;
  readonly logTerm?: number | undefined;
  /** How many entries it carries. */
  readonly entries?: number | undefined;
  readonly leaderCommit?: number | undefined;
  /** Where the program sent it. */
  readonly source?: string | undefined;
}

export interface RecordedReply {
  readonly isYes: boolean | undefined;
  readonly term: number | undefined;
  /** Where its handler last released the lock. */
  readonly source: string | undefined;
  /** Some programs say how far the logs match. */
  readonly matchIndex: number | undefined;
}

/** `node` is the server at which it happens, and `line` its line in the file. */
export type RecordedEvent = { readonly line: number; readonly time: number; readonly node: number } & (
  | { readonly kind: 'start'; readonly isRestart: boolean }
  | { readonly kind: 'crash' }
  | { readonly kind: 'link'; readonly to: number; readonly up: boolean }
  | {
      readonly kind: 'send' | 'deliver' | 'reply' | 'return' | 'drop';
      readonly call: RecordedCall;
      readonly reply: RecordedReply | undefined;
    }
  | {
      readonly kind: 'state';
      /** Undefined for the first state after a start. */
      readonly before: RecordedState | undefined;
      readonly state: RecordedState;
      readonly cause: RecordedCall | undefined;
      /** The first index at which a snapshot has left another entry than before. */
      readonly moved: number | undefined;
      readonly source: string | undefined;
    }
  | { readonly kind: 'stuck'; readonly thread: StuckThread }
  | { readonly kind: 'save'; readonly state: RecordedState | undefined }
  /** A snapshot has no command. */
  | { readonly kind: 'apply'; readonly index: number; readonly command: string | undefined }
);

export const callOfEvent = (event: RecordedEvent): RecordedCall | undefined =>
  event.kind === 'state' ? event.cause : 'call' in event ? event.call : undefined;

export type RecordedCallEvent = Extract<RecordedEvent, { call: unknown }>;

export function sourceOfEvent(event: RecordedEvent): string | undefined {
  if (event.kind === 'state') return event.before && event.source;
  if (event.kind === 'stuck') return event.thread.source ?? event.thread.place;
  return event.kind === 'send' ? event.call.source : event.kind === 'reply' ? event.reply!.source : undefined;
}

export type RecordedChange = Extract<RecordedEvent, { kind: 'state' }>;

export interface RecordedRun extends Readonly<Omit<OwnTest, 'events'>> {
  readonly events: readonly RecordedEvent[];
  readonly logs: RecordedLogs;
  /** The first entries of a request. Empty if they cannot be compared with those in a log. */
  readonly entriesOf: (call: RecordedCall, most: number) => readonly RecordedEntry[];
  /** Why each of these fields cannot be relied on in this test. */
  readonly unreliable: ReadonlyMap<RaftField, string>;
}
