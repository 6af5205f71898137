/** Steps and conditions that the rules of a proposer share. */
import { type Effect, note, send, set, start } from '../../engine/effect.ts';
import type { SizeContext } from '../../engine/quorum.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { mayAccept } from './acceptor.ts';
import { acceptorsOf, fastBallot, proposersOf, type Quorums, quorumsOf, votesNeeded } from './roles.ts';
import type { PaxosBody, Proposing, Vote } from './state.ts';

export type Self = Context<Proposing, PaxosBody>;
export type Plan = readonly Effect<Proposing, PaxosBody>[];

export const { onMessage, onTimer, onCommand, onBoot, whenever } = bareRulesFor<Proposing, PaxosBody>();

export const PMS = 'Paxos Made Simple §2.2';
export const PROGRESS = 'Paxos Made Simple §2.4';
/** The most doublings of the backoff, and of the interval for resending Decided. */
export const DOUBLINGS = 5;

export const allAcceptors = (c: SizeContext): readonly NodeId[] => acceptorsOf((kind) => c.idsOf(kind));
export const allProposers = (c: Self): readonly NodeId[] => proposersOf((kind) => c.idsOf(kind));
export const quorums = (c: SizeContext): Quorums => quorumsOf(c.options, allAcceptors(c).length);
export const isAsking = ({ self }: Self): boolean => self.phase === 'preparing' || self.phase === 'accepting';
export const isFast = ({ self, options }: Self): boolean =>
  self.ballot !== 0 && self.ballot === fastBallot(options);
export const coordinates = (c: Self): boolean => allProposers(c)[0] === c.id;
/** Whether it coordinates a fast ballot that is open to any value. */
export const isOpen = (c: Self): boolean => isFast(c) && coordinates(c) && c.self.phase === 'accepting';
export const knowsChosen = ({ self }: Self): boolean => (self.chosen ?? null) !== null;

/** Whether it may start ballots: always, unless another proposer is the designated leader. */
export const leads = ({ options, self, id }: Self): boolean => options.leader !== 'one' || self.leader === id;

/** Whether it is also an acceptor and may accept its own proposal. */
const acceptsOwnProposal = (c: Self): boolean =>
  c.self.np !== undefined &&
  mayAccept(
    { self: { np: c.self.np, na: c.self.na ?? 0 }, isEnabled: (rule) => c.isEnabled(rule) },
    c.self.ballot,
  );

export const accept = (c: Self, v: string, to: readonly NodeId[]): Plan => {
  const body = { type: 'Accept', n: c.self.ballot, v, voted: acceptsOwnProposal(c) } as const;
  return to.map((id) => send(id, body));
};

/** The value that a quorum has accepted in its ballot, if any. */
export function decided(c: Self): Vote | undefined {
  const { accepts, ballot } = c.self;
  const needed = votesNeeded(quorums(c), c.options, ballot);
  if (accepts.length < needed) return undefined;
  return accepts.find(({ v }) => accepts.filter((vote) => vote.v === v).length >= needed);
}

/** What it knows to be chosen, once it is done. */
export const outcome = ({ self }: Self): Omit<Vote, 'from'> =>
  self.chosen ?? { n: self.ballot, v: self.value! };

export const sendDecided = ({ n, v }: Omit<Vote, 'from'>, to: readonly NodeId[]): Plan =>
  to.map((id) => send(id, { type: 'Decided', n, v } as const));

/** The backoff multiplier, doubled after each failure unless `backoff` is `equal`. */
export const backoffFactor = (c: Self): number =>
  c.options.backoff === 'equal' ? 1 : 2 ** Math.min(c.self.failed, DOUBLINGS);

/** Sets the proposer's own value, and records it for the validity check. */
export const setOwnValue = (value: string): Plan => [
  set<Proposing>({ own: value, failed: 0 }),
  note('wished', { because: value }),
];

/** An open fast ballot has no timeout until the first value appears. */
export const startFastTimeout = (c: Self): Plan =>
  isOpen(c) && !c.isRunning('patience') ? [start('patience')] : [];

/** Forwards the value to the leader, and retries until it learns the decision. */
export const forwardToLeader = (c: Self, v: string): Plan => [
  send(c.self.leader!, { type: 'Wish', v }),
  start('backoff', backoffFactor(c)),
  note('waits', { about: c.self.leader! }),
];
