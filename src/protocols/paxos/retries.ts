/** What a proposer does after rejections, collisions and timeouts. */
import { note, send, set, start, stop } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import {
  accept,
  allAcceptors,
  backoffFactor,
  forwardToLeader,
  isAsking,
  isFast,
  isOpen,
  leads,
  onMessage,
  onTimer,
  type Plan,
  PMS,
  PROGRESS,
  quorums,
  type Self,
  whenever,
} from './proposer-steps.ts';
import { promisesSought } from './proposer.ts';
import { votesNeeded } from './roles.ts';
import type { Proposing } from './state.ts';

/** Retransmissions before a ballot is abandoned. */
const RESENDS = 2;

/** The acceptors that have not replied in this phase. */
function silentAcceptors(c: Self): readonly NodeId[] {
  const { phase, promises, accepts, nacks } = c.self;
  const answered = [...(phase === 'preparing' ? promises : accepts).map(({ from }) => from), ...nacks, c.id];
  return allAcceptors(c).filter((id) => !answered.includes(id));
}

/** Retransmits the current phase's request. */
function retransmit(c: Self): Plan {
  const { phase, ballot, value, own, direct } = c.self;
  const to = silentAcceptors(c);
  if (phase === 'preparing') return to.map((id) => send(id, { type: 'Prepare', n: ballot } as const));
  if (!isFast(c)) return accept(c, value!, to);
  return direct ? to.map((id) => send(id, { type: 'Direct', v: own! } as const)) : [];
}

/** Whether the votes are so split that no value can reach a fast quorum. */
function isCollision(c: Self): boolean {
  if (!isOpen(c)) return false;
  const { accepts } = c.self;
  const most = Math.max(0, ...accepts.map(({ v }) => accepts.filter((vote) => vote.v === v).length));
  return most + allAcceptors(c).length - accepts.length < quorums(c).fast;
}

/** Whether too many acceptors have rejected the ballot for it to reach a quorum. */
function isPreempted(c: Self): boolean {
  if (!isAsking(c)) return false;
  const needed =
    c.self.phase === 'preparing' ? promisesSought(c) : votesNeeded(quorums(c), c.options, c.self.ballot);
  return quorums(c).size - c.self.nacks.length < needed;
}

function giveUp(c: Self): Plan {
  const failed = c.self.failed + 1;
  if (c.self.own === null) return [set<Proposing>({ phase: 'idle', failed }), stop('patience')];
  const atOnce = c.options.backoff === 'none' || !c.isEnabled('PSW-BACKOFF');
  return atOnce && leads(c)
    ? [set<Proposing>({ phase: 'ready', failed }), stop('patience')]
    : [set<Proposing>({ phase: 'idle', failed }), stop('patience'), start('backoff', backoffFactor(c))];
}

export const retryRules = {
  'PR.3': onMessage('Nack', {
    cite: 'Paxos Made Simple §2.2',
    when: (c) => isAsking(c) && c.message.n === c.self.ballot && !c.self.nacks.includes(c.from),
    then: ({ self, message, from }) => [
      set<Proposing>({ seen: Math.max(self.seen, message.np), nacks: [...self.nacks, from] }),
    ],
  }),

  'PR.S': onMessage(['Promise', 'Nack', 'Accepted'], {
    cite: `${PMS}; §2.5`,
    then: ({ self, message }) => [
      ...(message.type === 'Nack' && message.np > self.seen ? [set<Proposing>({ seen: message.np })] : []),
      note('ignored', { because: 'stale' }),
    ],
  }),

  // Abandoning a ballot is always safe: the next one runs phase 1 and finds any value that this one got
  // chosen.
  'PR.3f': whenever({
    cite: PROGRESS,
    when: isPreempted,
    then: giveUp,
  }),

  // The next ballot is a classic one, which has a single value.
  'FX.5': whenever({
    cite: 'Fast Paxos §3.2: collisions',
    when: isCollision,
    then: (c) => [
      set<Proposing>({ phase: 'ready' }),
      stop('patience'),
      note('collision', { at: c.self.ballot }),
    ],
  }),

  'FX.6': onTimer('patience', {
    cite: 'Fast Paxos §3.2: collisions',
    when: isOpen,
    then: () => [set<Proposing>({ phase: 'ready' })],
  }),

  // A retransmission keeps its ballot and value, so acceptors cannot tell it from a duplicate.
  'PR.6': onTimer('patience', {
    cite: PROGRESS,
    when: (c) => isAsking(c) && c.self.resent < RESENDS && silentAcceptors(c).length > 0,
    then: (c) => [set<Proposing>({ resent: c.self.resent + 1 }), ...retransmit(c), start('patience')],
  }),

  'PR.3t': onTimer('patience', {
    cite: PROGRESS,
    when: isAsking,
    then: giveUp,
  }),

  // The copies of an equivocating proposer share this timer, and only one of them may have a value.
  'PR.3w': onTimer('backoff', {
    cite: PROGRESS,
    when: (c) => !leads(c),
    then: (c) => (c.self.own === null ? [] : forwardToLeader(c, c.self.own)),
  }),

  'PR.3b': onTimer('backoff', {
    cite: PROGRESS,
    then: () => [set<Proposing>({ phase: 'ready' })],
  }),
};
