/**
 * The history variable of Multi-Paxos: all votes, leaders, requests and executions. It survives disk loss,
 * and rules cannot read it.
 */
import { eventsByCopy } from '../../engine/copies.ts';
import { Log } from '../../engine/log.ts';
import type { RunEvent } from '../../engine/view-model.ts';
import type { History } from '../../engine/property.ts';
import { indexOf, type Node, type NodeId, type World } from '../../engine/world.ts';
import { newlyKnown } from './learned.ts';
import { type LossHistory, lostCopies, withLosses } from '../kit/durability.ts';
import { Slots } from '../kit/slots.ts';
import * as judging from '../kit/judging.ts';
import type { Change as ChangeOf } from '../kit/judging.ts';
import type { ClientState } from '../kit/client.ts';
import { type Cell, type Entry, isSameValue, knows, majority, type ServerState } from './state.ts';

/** The votes for one value in one slot and ballot. */
export interface Vote extends Cell {
  /** A bit set of voters, by node index. */
  readonly by: number;
}

export interface PaxosHistory extends LossHistory {
  /** All votes ever cast in each slot, grouped by ballot and value. */
  readonly votes: Slots<readonly Vote[]>;
  /** Every phase 1 won, in order. */
  readonly leaderships: readonly { readonly ballot: number; readonly leader: NodeId }[];
  /** Each client's commands, by request number. */
  readonly asked: Readonly<Record<NodeId, Log<string>>>;
  /** Commands submitted directly to a server. */
  readonly submittedDirectly: Log<string>;
  /** The first entry executed in each slot. */
  readonly executed: Slots<Entry>;
}

export type Server = Node<ServerState>;

export type Change = ChangeOf<Server>;

/** The server that an event changed, if any. */
export const changedServer = judging.changedServer<Server>;

/** All servers, including crashed ones. */
export const serversOf = judging.serversOf as (world: World) => readonly Server[];

/** The slots voted on in this step, including a leader's own votes. */
export function votedIn({ fired }: Pick<RunEvent, 'fired'>): readonly number[] {
  return slotsNoted(fired, ['proposed', 'accepted']);
}

/** The slots named by notes of these kinds. */
export function slotsNoted(fired: RunEvent['fired'], words: readonly string[]): readonly number[] {
  let slots: number[] | undefined;
  for (const { notes } of fired)
    for (const { what, at } of notes) if (words.includes(what)) (slots ??= []).push(at!);
  return slots ?? NONE;
}

const NONE: readonly number[] = [];

/** How many bits are set. */
export function countOf(by: number): number {
  let count = 0;
  for (let rest = by; rest !== 0; rest &= rest - 1) count++;
  return count;
}

/**
 * The chosen proposals of a slot: those that a quorum accepted in one ballot, whether or not any server
 * knows.
 */
export function chosenIn(history: PaxosHistory, slot: number, world: World): readonly Vote[] {
  const needed = majority(serversOf(world).length);
  return (history.votes.at(slot) ?? []).filter(({ by }) => countOf(by) >= needed);
}

function withVote(votes: readonly Vote[], { ballot, entry }: Cell, by: number): readonly Vote[] {
  const at = votes.findIndex((vote) => vote.ballot === ballot && isSameValue(vote.entry, entry));
  if (at < 0) return votes.concat({ ballot, entry, by });
  const vote = votes[at]!;
  return (vote.by | by) === vote.by ? votes : votes.with(at, { ...vote, by: vote.by | by });
}

function votesAfter(past: Slots<readonly Vote[]>, event: RunEvent, is: Server): PaxosHistory['votes'] {
  let votes = past;
  const me = 1 << indexOf(event.after.setup.cluster, is.id);
  for (const slot of votedIn(event)) {
    const nodeIds = votes.at(slot) ?? [];
    const more = withVote(nodeIds, is.state.log.at(slot)!, me);
    if (more !== nodeIds) votes = votes.with(slot, more);
  }
  return votes;
}

/** The votes implied by a `given` state: the server's own, and all servers' for slots marked as chosen. */
function votesGiven(
  past: Slots<readonly Vote[]>,
  world: World,
  { id, state }: Server,
): PaxosHistory['votes'] {
  let votes = past;
  const bit = (node: NodeId): number => 1 << indexOf(world.setup.cluster, node);
  const all = serversOf(world).reduce((bits, server) => bits | bit(server.id), 0);
  for (const [slot, cell] of state.log.entries())
    votes = votes.with(slot, withVote(votes.at(slot) ?? [], cell, knows(state, slot) ? all : bit(id)));
  return votes;
}

function executedAfter(past: Slots<Entry>, is: Server, slots: readonly number[]): Slots<Entry> {
  let executed = past;
  for (const slot of slots)
    if (!executed.at(slot)) executed = executed.with(slot, is.state.log.at(slot)!.entry);
  return executed;
}

const upTo = (slot: number): readonly number[] => Array.from({ length: slot }, (_, i) => i + 1);

/** Records a server's step. */
function afterServer(past: PaxosHistory, event: RunEvent, { was, is }: Change): PaxosHistory {
  const { action, fired } = event;
  const given = action.kind === 'given';
  const votes = given ? votesGiven(past.votes, event.after, is) : votesAfter(past.votes, event, is);
  const slots = given ? upTo(is.state.executed) : slotsNoted(fired, ['executed', 'repeated']);
  const executed = executedAfter(past.executed, is, slots);
  const won = is.state.role === 'leader' && is.state.ballot !== was.state.ballot;
  const promoted = is.state.role === 'leader' && was.state.role !== 'leader';
  const leaderships =
    won || promoted ? [...past.leaderships, { ballot: is.state.ballot, leader: is.id }] : past.leaderships;
  const submittedDirectly =
    action.kind === 'command' ? past.submittedDirectly.append(action.command) : past.submittedDirectly;
  const same =
    votes === past.votes &&
    executed === past.executed &&
    leaderships === past.leaderships &&
    submittedDirectly === past.submittedDirectly;
  return same ? past : { ...past, votes, executed, leaderships, submittedDirectly };
}

/** An acceptor that replaces a chosen value has violated another property already. */
function afterForgetting(past: PaxosHistory, event: RunEvent, { was, is }: Change): PaxosHistory {
  if (event.action.kind !== 'crash' || is.state.log === was.state.log) return past;
  const committedAt = (slot: number): Entry | undefined => chosenIn(past, slot, event.after)[0]?.entry;
  const losses = lostCopies<ServerState>(event, {
    from: 1,
    to: was.state.log.length,
    status: 'chosen in slot',
    committedAt,
    holds({ log }, slot) {
      const cell = log.at(slot);
      return cell !== undefined && isSameValue(cell.entry, committedAt(slot)!);
    },
  });
  return withLosses(past, losses);
}

/** Records a client's new request. */
function afterClient(past: PaxosHistory, was: Node<ClientState>, is: Node<ClientState>): PaxosHistory {
  if (is.state.nextSeq === was.state.nextSeq) return past;
  const log = (past.asked[is.id] ?? Log.of<string>()).append(is.state.pending!.command);
  return { ...past, asked: { ...past.asked, [is.id]: log } };
}

function afterEvent(past: PaxosHistory, event: RunEvent): PaxosHistory {
  const change = judging.changedNode(event);
  if (!change) return past;
  return change.is.kind === 'server'
    ? afterServer(afterForgetting(past, event, change as Change), event, change as Change)
    : afterClient(past, change.was as Node<ClientState>, change.is as Node<ClientState>);
}

export const history: History<PaxosHistory> = {
  start: () => ({
    votes: Slots.of<readonly Vote[]>(),
    leaderships: [],
    asked: {},
    submittedDirectly: Log.of<string>(),
    executed: Slots.of<Entry>(),
    losses: [],
  }),

  next: (past, event) => eventsByCopy(event).reduce(afterEvent, past),
};

/** The slots learned in this step. */
export const learnedNow = ({ was, is }: Change): readonly number[] => newlyKnown(was.state, is.state);
