/** The state and messages of Multi-Paxos. */
import type { NodeId } from '../../engine/world.ts';
import type { ClientBody } from '../kit/client.ts';
import type { Session } from '../kit/machine.ts';
import type { Slots } from '../kit/slots.ts';

/** A value for a slot: what the state machines will execute. */
export interface Entry {
  /** A state machine command, such as `X=3`. */
  readonly command: string;
  /** The client and its request number; absent for a command submitted directly. */
  readonly client?: NodeId;
  readonly seq?: number;
  /** A no-op that fills a gap. */
  readonly noop?: true;
  /** The ballot under which it was first proposed for its slot. */
  readonly since: number;
}

/** A slot of a server's log: the value it accepted there last, and under which ballot (the papers' na and va). */
export interface Cell {
  readonly ballot: number;
  readonly entry: Entry;
}

export type Role = 'follower' | 'candidate' | 'leader';

/** One slot of a promise. */
export interface Report extends Cell {
  readonly slot: number;
  /** The sender knows that the value is chosen, so it overrides any other report. */
  readonly known: boolean;
}

/** A received promise. */
export interface ReceivedPromise {
  readonly from: NodeId;
  readonly reports: readonly Report[];
}

/** The servers known to have accepted a slot's value in one ballot. */
export interface Tally extends Cell {
  readonly slot: number;
  readonly by: readonly NodeId[];
}

/** Volatile leader state. */
export interface LeaderState {
  /** The first slot its phase 1 asked about. */
  readonly from: number;
  /** By slot, the reported values that the leader must propose again. */
  readonly forced: Readonly<Record<number, Cell>>;
  /** The highest slot reported or known: an empty one before it is a gap. */
  readonly horizon: number;
  /** The next slot to propose something for. */
  readonly next: number;
  /** Commands that wait for a slot. */
  readonly queue: readonly Entry[];
  /** With `phase1: every slot`, the last prepared slot. */
  readonly prepared: number;
  /** The slot whose phase 1 is in progress; 0 if none. */
  readonly asking: number;
}

export interface ServerState {
  /** On disk: the highest ballot promised, one for all slots. */
  readonly np: number;
  /** On disk: what was accepted, slot by slot. */
  readonly log: Slots<Cell>;
  /** On disk: every slot up to this one is known to be chosen. */
  readonly chosen: number;
  /** On disk: slots known to be chosen although an earlier one is not; ascending. */
  readonly chosenAfterGap: readonly number[];
  readonly role: Role;
  /** The ballot of a candidate or leader. */
  readonly ballot: number;
  /** The last known leader, as a hint for clients. */
  readonly leader: NodeId | null;
  /** The highest ballot seen, which its next ballot must exceed. */
  readonly heard: number;
  /** The election timeout's multiplier, doubled after each failure. */
  readonly patience: number;
  /** The promises for its ballot, including its own. */
  readonly promises: readonly ReceivedPromise[];
  readonly leading: LeaderState | null;
  /** For each slot not known to be chosen, the acceptances of the highest ballot seen. */
  readonly tallies: readonly Tally[];
  /** Every slot up to this one has been executed by the state machine. */
  readonly executed: number;
  /** The key-value state machine. */
  readonly machine: Readonly<Record<string, string>>;
  readonly sessions: Readonly<Record<NodeId, Session>>;
}

/** Phase 1a, for a slot and all that follow. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: number;
  readonly from: number;
}

/** Phase 1b: a promise to reject lower ballots, with the values accepted so far. */
export interface Promised {
  readonly type: 'Promise';
  readonly ballot: number;
  /** The Prepare's `from`, echoed, so that the leader knows which one this answers. */
  readonly from: number;
  readonly reports: readonly Report[];
}

/** Phase 2a. */
export interface Accept {
  readonly type: 'Accept';
  readonly ballot: number;
  readonly slot: number;
  readonly entry: Entry;
  /** The first slot that the leader does not know to be chosen. */
  readonly firstUnchosen: number;
}

/** Phase 2b. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: number;
  readonly slot: number;
  readonly entry: Entry;
}

/** A rejection, because a higher ballot was promised. */
export interface Nack {
  readonly type: 'Nack';
  /** The rejected ballot. */
  readonly ballot: number;
  readonly np: number;
}

export interface Heartbeat {
  readonly type: 'Heartbeat';
  readonly ballot: number;
  readonly firstUnchosen: number;
}

/** Requests the chosen values in an inclusive range of slots. */
export interface Learn {
  readonly type: 'Learn';
  readonly from: number;
  readonly to: number;
}

export interface Decided {
  readonly type: 'Decided';
  readonly values: readonly (Cell & { readonly slot: number })[];
}

export type PaxosBody =
  | Prepare
  | Promised
  | Accept
  | Accepted
  | Nack
  | Heartbeat
  | Learn
  | Decided
  | ClientBody;

export function majority(size: number): number {
  return Math.floor(size / 2) + 1;
}

/** A ballot's owner: ballot k·N + i belongs to the i-th of N servers. */
export function leaderOf(ballot: number, servers: readonly NodeId[]): NodeId {
  return servers[(ballot - 1) % servers.length]!;
}

/** The lowest ballot above `other` that belongs to the server at this position (from 1). */
export function ballotAfter(other: number, place: number, size: number): number {
  return place + size * Math.max(0, Math.floor((other - place) / size) + 1);
}

/** Whether the server knows that the slot is chosen. */
export function knows(self: Pick<ServerState, 'chosen' | 'chosenAfterGap'>, slot: number): boolean {
  return slot <= self.chosen || (self.chosenAfterGap.length > 0 && self.chosenAfterGap.includes(slot));
}

/** Compares entries, ignoring the ballot in which they were first proposed. */
export function isSameValue(a: Entry, b: Entry): boolean {
  return (
    a === b || (a.command === b.command && a.client === b.client && a.seq === b.seq && a.noop === b.noop)
  );
}

export function noop(ballot: number): Entry {
  return { command: 'NOOP', noop: true, since: ballot };
}
