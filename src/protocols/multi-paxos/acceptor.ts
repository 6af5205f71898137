/** The acceptor role: one promise covers all slots, with a separate vote per slot. */
import { type Effect, note, send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { reportsOf } from './phase1.ts';
import { onMessage, type Plan, PMS, stepDown } from './shared-steps.ts';
import {
  type Accept,
  type Accepted,
  type Heartbeat,
  isSameValue,
  knows,
  type PaxosBody,
  type Prepare,
  type ServerState,
} from './state.ts';
import { withAcceptances } from './tallies.ts';

const nack = (ballot: number, np: number) => ({ type: 'Nack' as const, ballot, np });

/** With `learn: all`, counts the leader's acceptance and this server's own. */
function talliesAfter(c: Context<ServerState, PaxosBody, Accept>): ServerState['tallies'] {
  const { self, message, from, id } = c;
  const { ballot, slot, entry } = message;
  return c.options.learn === 'leader' || knows(self, slot)
    ? self.tallies
    : withAcceptances(self.tallies, { slot, ballot, entry, by: [from, id] });
}

/** Phase 1b. */
export const promiseRules = {
  'AC.1n': onMessage('Prepare', {
    cite: `${PMS}, §2.2, phase 1b`,
    when: ({ self, message }) => message.ballot < self.np,
    then: ({ self, message, from }) => [
      send(from, nack(message.ballot, self.np)),
      note('refused', { about: from, because: 'promised', at: message.ballot }),
    ],
  }),

  'AC.1s': onMessage('Prepare', {
    cite: `${PMS}, §2.4`,
    continues: true,
    when: (c) => c.self.role !== 'follower' && c.message.ballot > c.self.ballot && c.isEnabled('PSW-PROMISE'),
    then: ({ self }) => stepDown(self),
  }),

  // One promise covers all slots, including those not yet used. The server accepts nothing more in a lower
  // ballot, so its report stays true however late it arrives, and MP.3 depends on that.
  'AC.1': onMessage('Prepare', {
    cite: `${PMS}, §2.2, phase 1b; §3`,
    then: (c) => [...promise(c), note('promised', { about: c.from, at: c.message.ballot })],
  }),
};

function promise(c: Context<ServerState, PaxosBody, Prepare>): Plan {
  const { self, message } = c;
  const { ballot, from } = message;
  const plan: Effect<ServerState, PaxosBody>[] = [];
  if (c.isEnabled('PSW-PROMISE'))
    plan.push(
      set<ServerState>({
        np: ballot,
        heard: Math.max(self.heard, ballot),
        leader: ballot > self.np ? null : self.leader,
      }),
    );
  const reports = c.isEnabled('PSW-REPORT') ? reportsOf(self, from) : [];
  plan.push(send(c.from, { type: 'Promise', ballot, from, reports }));
  if (self.role !== 'leader') plan.push(start('election', self.patience));
  return plan;
}

/** Rules for messages from a leader, tried before the vote. */
export const acceptRules = {
  // The higher ballot's leader may have picked its value on the strength of this server's report.
  'AC.2n': onMessage('Accept', {
    cite: `${PMS}, §2.2, phase 2b`,
    when: (c) => c.message.ballot < c.self.np && c.isEnabled('PSW-CHECK'),
    then: ({ self, message, from }) => [
      send(from, nack(message.ballot, self.np)),
      note('refused', { about: from, because: 'promised', at: message.slot }),
    ],
  }),

  'LE.5n': onMessage('Heartbeat', {
    cite: `${PMS}, §2.5`,
    when: ({ self, message }) => message.ballot < self.np,
    then: ({ self, message, from }) => [
      send(from, nack(message.ballot, self.np)),
      note('refused', { about: from, because: 'promised', at: message.ballot }),
    ],
  }),

  'LE.4': onMessage(['Accept', 'Heartbeat'], {
    cite: `${PMS}, §2.4`,
    continues: true,
    when: ({ self, message }) => message.ballot >= self.np,
    then: (c) => follow(c),
  }),
};

function follow(c: Context<ServerState, PaxosBody, Accept | Heartbeat>): Plan {
  const { self, message, from } = c;
  const same = self.leader === from && self.patience === 1 && self.heard >= message.ballot;
  return [
    ...stepDown(self),
    ...(same
      ? []
      : [set<ServerState>({ leader: from, patience: 1, heard: Math.max(self.heard, message.ballot) })]),
    start('election'),
  ];
}

/** Phase 2b. */
export const voteRules = {
  // Votes and chosen values share the log, and learning a value does not raise np.
  'AC.2k': onMessage('Accept', {
    cite: `${PMS}, §2.3`,
    when: ({ self, message: { slot, entry } }) =>
      knows(self, slot) && !isSameValue(self.log.at(slot)!.entry, entry),
    then: () => [note('ignored', { because: 'known' })],
  }),

  // Replacing an earlier vote is safe: if that value was chosen, this ballot proposes it too (MP.3).
  // Accepting also raises np, or a delayed Accept from a lower ballot could overwrite the vote.
  'AC.2': onMessage('Accept', {
    cite: `${PMS}, §2.2, phase 2b`,
    then: (c) => [...accept(c), note('accepted', { about: c.from, at: c.message.slot })],
  }),
};

function accept(c: Context<ServerState, PaxosBody, Accept>): Plan {
  const { self, message } = c;
  const { ballot, slot, entry } = message;
  const mine = self.log.at(slot);
  const cell = mine?.ballot === ballot && mine.entry === entry ? mine : { ballot, entry };
  const body: Accepted = { type: 'Accepted', ballot, slot, entry };
  const to = c.options.learn === 'leader' ? [c.from] : c.peers;
  return [
    set<ServerState>({
      np: c.isEnabled('PSW-NP-ON-ACCEPT') ? Math.max(self.np, ballot) : self.np,
      log: mine === cell ? self.log : self.log.with(slot, cell),
      tallies: talliesAfter(c),
    }),
    ...to.map((peer) => send(peer, body)),
  ];
}
