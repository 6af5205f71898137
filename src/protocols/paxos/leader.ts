/** The distinguished proposer, which prevents livelock. Safety never depends on it. */
import { note, send, set, start, stop } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import {
  knowsChosen,
  leads,
  onMessage,
  onTimer,
  outcome,
  PROGRESS,
  allProposers,
  sendDecided,
  setOwnValue,
  startFastTimeout,
  whenever,
} from './proposer-steps.ts';
import type { Proposing } from './state.ts';

/** Stops the retransmission and backoff timers. */
export const stopTimers = [stop('patience'), stop('backoff')] as const;

export const leaderRules = {
  'LD.1': onTimer('alive', {
    cite: PROGRESS,
    then: (c) => [
      ...allProposers(c)
        .filter((id) => id !== c.id)
        .map((to) => send(to, { type: 'Alive' } as const)),
      start('alive'),
    ],
  }),

  // The first proposer in cluster order whose heartbeats arrive is the leader.
  'LD.2': onMessage('Alive', {
    cite: PROGRESS,
    when: (c) => {
      const place = (id: NodeId | null): number => (id === null ? Infinity : allProposers(c).indexOf(id));
      return place(c.from) < place(c.id) && place(c.from) <= place(c.self.leader);
    },
    then: ({ from }) => [set<Proposing>({ leader: from }), start('suspect')],
  }),

  'LD.2i': onMessage('Alive', {
    cite: PROGRESS,
    then: () => [],
  }),

  // The suspicion may be wrong. Two leaders can preempt each other, but cannot get different values chosen.
  'LD.3': onTimer('suspect', {
    cite: PROGRESS,
    then: ({ id }) => [set<Proposing>({ leader: id })],
  }),

  'LD.5': onMessage('Wish', {
    cite: PROGRESS,
    when: (c) => c.self.phase === 'done',
    then: (c) => sendDecided(outcome(c), [c.from]),
  }),

  'LD.5w': onMessage('Wish', {
    cite: PROGRESS,
    when: ({ self }) => self.own === null,
    then: (c) => [...setOwnValue(c.message.v), ...(leads(c) ? startFastTimeout(c) : [start('backoff')])],
  }),

  'LD.5n': onMessage('Wish', {
    cite: PROGRESS,
    then: () => [note('ignored', { because: 'has a value' })],
  }),

  'LD.5d': onMessage('Decided', {
    cite: PROGRESS,
    then: ({ self, message }) =>
      self.phase === 'done'
        ? []
        : [set<Proposing>({ phase: 'done', ballot: message.n, value: message.v, resent: 0 }), ...stopTimers],
  }),

  // A leader with a value and nothing under way starts a ballot.
  'LD.4': whenever({
    cite: PROGRESS,
    when: (c) =>
      c.options.leader === 'one' &&
      leads(c) &&
      c.self.own !== null &&
      c.self.phase === 'idle' &&
      !c.isRunning('backoff') &&
      !knowsChosen(c),
    then: () => [set<Proposing>({ phase: 'ready' })],
  }),
};
