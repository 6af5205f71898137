/** The acceptor role: one promise covers all slots, with a separate vote per slot. */
import { type Effect, note, send, set, start } from '../../engine/effect.ts';
import { type Context, rulesFor } from '../../engine/rule.ts';
import { reportsOf } from './phase1.ts';
import { type Plan, stepDown } from './proposer.ts';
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
import { slotsInWords } from './words.ts';

const { onMessage } = rulesFor<ServerState, PaxosBody>();

const PMS = 'Lamport, Paxos Made Simple 2001';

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
    says: 'Reject a Prepare below np with a Nack that reports np.',
    when: ({ self, message }) => message.ballot < self.np,
    then: ({ self, message, from }) => [
      send(from, nack(message.ballot, self.np)),
      note('refused', { about: from, because: 'promised', at: message.ballot }),
    ],
    narrate: ({ id, after, message }) =>
      `${id} rejects ballot ${message.body.ballot} from ${message.from}: it has promised ${after.np}.`,
  }),

  'AC.1s': onMessage('Prepare', {
    cite: `${PMS}, §2.4`,
    says: 'A server that promises a higher ballot abandons its own.',
    continues: true,
    when: (c) => c.self.role !== 'follower' && c.message.ballot > c.self.ballot && c.isEnabled('PSW-PROMISE'),
    then: ({ self }) => stepDown(self),
    narrate: ({ id, before, message }) =>
      `${id} ${before.role === 'leader' ? 'stops leading' : 'abandons'} ballot ${before.ballot}: ${message.from} has started ballot ${message.body.ballot}.`,
  }),

  'AC.1': onMessage('Prepare', {
    cite: `${PMS}, §2.2, phase 1b; §3`,
    says: 'Store the promise, which covers all slots. Then report the accepted proposals from the requested slot onward.',
    then: (c) => [...promised(c), note('promised', { about: c.from, at: c.message.ballot })],
    narrate: ({ id, before, message, world }) => {
      const { ballot, from } = message.body;
      const slots = [...before.log.entries(from)].map(([slot]) => slot);
      const report =
        slots.length === 0
          ? 'It has no accepted value to report'
          : `It ${world.off.includes('PSW-REPORT') ? 'does not report' : 'reports'} what it has in ${slotsInWords(slots)}`;
      const effect = world.off.includes('PSW-PROMISE')
        ? ' without recording it'
        : world.off.includes('PSW-CHECK')
          ? ''
          : ': it will accept no lower ballot in any slot';
      return `${id} promises ballot ${ballot}${effect}. ${report}.`;
    },
  }),
};

function promised(c: Context<ServerState, PaxosBody, Prepare>): Plan {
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
  'AC.2n': onMessage('Accept', {
    cite: `${PMS}, §2.2, phase 2b`,
    says: 'Reject an Accept below np with a Nack that reports np.',
    when: (c) => c.message.ballot < c.self.np && c.isEnabled('PSW-CHECK'),
    then: ({ self, message, from }) => [
      send(from, nack(message.ballot, self.np)),
      note('refused', { about: from, because: 'promised', at: message.slot }),
    ],
    narrate: ({ id, after, message }) =>
      `${id} rejects ${message.body.entry.command} for slot ${message.body.slot}: ballot ${message.body.ballot} is below its promise, ${after.np}.`,
  }),

  'LE.5n': onMessage('Heartbeat', {
    cite: `${PMS}, §2.5`,
    says: 'Reject a heartbeat below np with a Nack.',
    when: ({ self, message }) => message.ballot < self.np,
    then: ({ self, message, from }) => [
      send(from, nack(message.ballot, self.np)),
      note('refused', { about: from, because: 'promised', at: message.ballot }),
    ],
    narrate: ({ id, after, message }) =>
      `${id} rejects the heartbeat from ${message.from} for ballot ${message.body.ballot}: it has promised ${after.np}.`,
  }),

  'LE.4': onMessage(['Accept', 'Heartbeat'], {
    cite: `${PMS}, §2.4`,
    says: 'Follow a leader whose ballot is at least np, and reset the election timer.',
    continues: true,
    when: ({ self, message }) => message.ballot >= self.np,
    then: (c) => followed(c),
    narrate: ({ id, before, after, message }) =>
      before.role !== 'follower' && after.role === 'follower'
        ? `${id} ${before.role === 'leader' ? 'stops leading' : 'gives up'}: ${message.from} leads ballot ${message.body.ballot}.`
        : before.leader === after.leader
          ? ''
          : `${id} now knows that ${message.from} leads ballot ${message.body.ballot}.`,
  }),
};

function followed(c: Context<ServerState, PaxosBody, Accept | Heartbeat>): Plan {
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
    says: 'Ignore a proposal that would overwrite a value known to be chosen.',
    when: ({ self, message: { slot, entry } }) =>
      knows(self, slot) && !isSameValue(self.log.at(slot)!.entry, entry),
    then: () => [note('ignored', { because: 'known' })],
    narrate: ({ id, after, message: { body } }) =>
      `${id} ignores ${body.entry.command} for slot ${body.slot}: it knows that ${after.log.at(body.slot)?.entry.command} is chosen there.`,
  }),

  'AC.2': onMessage('Accept', {
    cite: `${PMS}, §2.2, phase 2b`,
    says: 'Accept a proposal unless a higher ballot was promised. Store it and raise np before replying.',
    then: (c) => [...accepted(c), note('accepted', { about: c.from, at: c.message.slot })],
    narrate: ({ id, message }) => {
      const { entry, slot, ballot } = message.body;
      return `${id} accepts ${entry.command} for slot ${slot} in ballot ${ballot}.`;
    },
  }),
};

function accepted(c: Context<ServerState, PaxosBody, Accept>): Plan {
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
