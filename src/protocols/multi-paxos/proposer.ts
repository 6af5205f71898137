/** The proposer role: leader election, phase 1 for all slots at once, and phase 2 per slot. */
import { note, send, set, start, stop } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import { mergePromises, type Outcome, reportsOf } from './phase1.ts';
import {
  firstUnchosen,
  isPreparing,
  onBoot,
  onMessage,
  onTimer,
  type Plan,
  PMS,
  PSB,
  quorum,
  type Self,
  stepDown,
  whenever,
} from './shared-steps.ts';
import {
  type Accept,
  ballotAfter,
  type Entry,
  knows,
  type LeaderState,
  noop,
  type PaxosBody,
  type Prepare,
  type Promised,
  type ServerState,
} from './state.ts';
import { withTally } from './tallies.ts';

/** The cap on the election timeout's multiplier. */
const MAX_BACKOFF = 8;

/** The timeout multiplier after a failed election. */
const doubledBackoff = (self: ServerState): number => Math.min(MAX_BACKOFF, self.patience * 2);

function nextBallot(c: Self): number {
  const { self } = c;
  return ballotAfter(Math.max(self.np, self.heard, self.ballot), c.idsOf('server').indexOf(c.id) + 1, c.size);
}

/** Whether the slot is within the window α beyond the chosen prefix. */
function isInWindow(c: Self, slot: number): boolean {
  const window = c.options.window as number;
  return window === 0 || slot <= c.self.chosen + window;
}

/** The leader's next slot, if it is unchosen and within the window. */
function nextSlot(c: Self): number | undefined {
  const { leading } = c.self;
  return leading && isInWindow(c, leading.next) && !knows(c.self, leading.next) ? leading.next : undefined;
}

const isForced = (c: Self): boolean => {
  const slot = nextSlot(c);
  return slot !== undefined && c.self.leading!.forced[slot] !== undefined;
};

const isGap = (c: Self): boolean => {
  const slot = nextSlot(c);
  return slot !== undefined && slot <= c.self.leading!.horizon && !c.self.leading!.forced[slot];
};

const isPrepared = (c: Self, slot: number): boolean =>
  c.options.phase1 === 'once' || slot <= c.self.leading!.prepared;

/** The slot for the next queued command, unless recovered slots come first. */
function freeSlot(c: Self): number | undefined {
  const { leading } = c.self;
  if (!leading || leading.queue.length === 0) return undefined;
  const slot = nextSlot(c);
  return slot !== undefined && slot > leading.horizon ? slot : undefined;
}

/** Accepts the value locally and sends Accept to the other servers. */
function propose(c: Self, slot: number, entry: Entry, queue: readonly Entry[]): Plan {
  const { self } = c;
  const cell = { ballot: self.ballot, entry };
  const body = acceptFor(self, slot, entry);
  return [
    set<ServerState>({
      log: self.log.with(slot, cell),
      tallies: withTally(self.tallies, { slot, ...cell, by: [c.id] }),
      leading: { ...self.leading!, queue, next: slot + 1 },
    }),
    ...c.peers.map((peer) => send(peer, body)),
    ...(c.isRunning('resend') ? [] : [start('resend')]),
    note('proposed', { at: slot }),
  ];
}

const acceptFor = (self: ServerState, slot: number, entry: Entry): Accept => ({
  type: 'Accept',
  ballot: self.ballot,
  slot,
  entry,
  firstUnchosen: firstUnchosen(self),
});

const restOfQueue = ({ queue }: LeaderState): readonly Entry[] => queue.slice(1);

/** Merges the promises received so far. */
function outcome(c: Self): Outcome {
  return mergePromises(c.self, c.self.promises, {
    usesReports: c.isEnabled('PSW-VALUE'),
    largest: c.isEnabled('PSW-LARGEST'),
    tail: c.isEnabled('PSW-TAIL'),
  });
}

/** Whether this is a new promise for the current phase 1. */
function isAwaited(c: Context<ServerState, PaxosBody, Promised>): boolean {
  const { self, message, from } = c;
  if (message.ballot !== self.ballot || self.promises.some((heard) => heard.from === from)) return false;
  return self.role === 'candidate' || (self.leading?.asking ?? 0) === message.from;
}

/** Phase 1a for all slots starting at `from`. */
function prepareFrom(c: Self, ballot: number, from: number, to: readonly NodeId[]): Plan {
  const body: Prepare = { type: 'Prepare', ballot, from };
  return [
    ...to.map((peer) => send(peer, body)),
    ...(c.isRunning('resend') || to.length === 0 ? [] : [start('resend')]),
  ];
}

/** Resends Accept for each open slot to the servers that have not replied. */
function resendAccepts(c: Self): Plan {
  const { self } = c;
  if (self.role !== 'leader') return [];
  return self.tallies.flatMap(({ slot, ballot, entry, by }) => {
    if (ballot !== self.ballot) return [];
    const body = acceptFor(self, slot, entry);
    return c.peers.filter((peer) => !by.includes(peer)).map((peer) => send(peer, body));
  });
}

/** Resends Prepare to the servers that have not replied. */
function resendPrepares(c: Self): Plan {
  const { self } = c;
  if (!isPreparing(self)) return [];
  const silent = c.peers.filter((peer) => !self.promises.some(({ from }) => from === peer));
  return prepareFrom(c, self.ballot, self.leading?.asking ?? firstUnchosen(self), silent);
}

const retransmit = (c: Self): Plan => [...resendPrepares(c), ...resendAccepts(c)];

/** Leader election by timeout. It affects only liveness: ballots keep competing leaders safe. */
export const electionRules = {
  'LE.BOOT': onBoot({
    cite: `${PMS}, §2.4`,
    then: () => [start('election')],
  }),

  'LE.2': onTimer('election', {
    cite: `${PSB}, progress timer`,
    continues: true,
    when: ({ self }) => self.role === 'candidate',
    then: ({ self }) => [
      set<ServerState>({ patience: doubledBackoff(self) }),
      note('failed', { at: self.ballot }),
    ],
  }),

  'LE.1': onTimer('election', {
    cite: `${PMS}, §2.4`,
    continues: true,
    when: ({ self }) => self.role === 'follower',
    then: () => [set<ServerState>({ role: 'candidate', leader: null })],
  }),
};

/** Phase 1 of a new leader. */
export const phase1Rules = {
  // Servers own disjoint ballots, and the new one exceeds np, which is on disk. No ballot is used twice, so
  // each ballot proposes at most one value per slot.
  'MP.1': onTimer('election', {
    cite: `${PMS}, §3`,
    then: (c) => {
      const ballot = nextBallot(c);
      const from = firstUnchosen(c.self);
      return [
        set<ServerState>({
          np: Math.max(c.self.np, ballot),
          ballot,
          heard: Math.max(c.self.heard, ballot),
          promises: [{ from: c.id, reports: reportsOf(c.self, from) }],
        }),
        ...prepareFrom(c, ballot, from, c.peers),
        start('election', c.self.patience),
        note('prepared', { at: ballot }),
      ];
    },
  }),

  'MP.2': onMessage('Promise', {
    cite: `${PMS}, §2.2, phase 2a; §3`,
    when: isAwaited,
    then: ({ self, message, from }) => [
      set<ServerState>({ promises: [...self.promises, { from, reports: message.reports }] }),
    ],
  }),

  'MP.2s': onMessage('Promise', {
    cite: `${PMS}, §2.2`,
    then: () => [note('ignored', { because: 'stale' })],
  }),

  // This is phase 1 of Paxos for every open slot at once. In each slot, a quorum that chose a value shares a
  // server with these promises, so the report with the highest ballot has that value (P2c). A slot without a
  // report is free: this quorum accepts nothing more in lower ballots.
  'MP.3': whenever({
    cite: `${PMS}, §3`,
    when: (c) => c.self.role === 'candidate' && c.self.promises.length >= quorum(c),
    then: (c) => {
      const { patch, forced, horizon, learned } = outcome(c);
      const from = firstUnchosen(c.self);
      const leading: LeaderState = {
        from,
        forced,
        horizon,
        next: (patch.chosen ?? c.self.chosen) + 1,
        queue: [],
        prepared: Math.max(horizon, from),
        asking: 0,
      };
      return [
        set<ServerState>({ ...patch, role: 'leader', leader: c.id, patience: 1, leading }),
        stop('election'),
        stop('resend'),
        note('elected', { at: c.self.ballot }),
        ...(learned > 0 ? [note('learned', { at: learned })] : []),
      ];
    },
  }),

  // Only with the option that repeats phase 1 for each slot. It shows the cost that MP.3 saves.
  'MP.3e': whenever({
    cite: `${PMS}, §2.2`,
    when: (c) => {
      const slot = freeSlot(c);
      return slot !== undefined && !isPrepared(c, slot) && c.self.leading!.asking !== slot;
    },
    then: (c) => {
      const slot = c.self.leading!.next;
      return [
        set<ServerState>({
          leading: { ...c.self.leading!, asking: slot },
          promises: [{ from: c.id, reports: reportsOf(c.self, slot) }],
        }),
        ...prepareFrom(c, c.self.ballot, slot, c.peers),
        note('prepared', { at: c.self.ballot }),
      ];
    },
  }),

  'MP.3q': whenever({
    cite: `${PMS}, §2.2, phase 2a`,
    when: (c) => (c.self.leading?.asking ?? 0) > 0 && c.self.promises.length >= quorum(c),
    then: (c) => {
      const { patch, forced, horizon } = outcome(c);
      const leading = c.self.leading!;
      const prepared = Math.max(leading.asking, horizon);
      return [
        set<ServerState>({
          ...patch,
          leading: { ...leading, forced, horizon: Math.max(leading.horizon, horizon), prepared, asking: 0 },
        }),
        ...(c.self.tallies.length === 0 ? [stop('resend')] : []),
      ];
    },
  }),
};

/** Phase 2: forced values first, then gaps, then client commands. */
export const phase2Rules = {
  'MP.4k': whenever({
    cite: `${PSB}, Send_Proposal`,
    when: ({ self }) => self.leading !== null && knows(self, self.leading.next),
    then: ({ self }) => {
      let { next } = self.leading!;
      while (knows(self, next)) next++;
      return [set<ServerState>({ leading: { ...self.leading!, next } })];
    },
  }),

  // The value may be chosen already, and the leader cannot tell. Proposing it again is correct in both cases.
  'MP.4': whenever({
    cite: `${PMS}, §2.2, phase 2a; §3`,
    when: isForced,
    then: (c) => {
      const { next, forced, queue } = c.self.leading!;
      return propose(c, next, forced[next]!.entry, queue);
    },
  }),

  // Nobody in the quorum reported a value for this slot, so none is chosen and any is safe. A no-op lets the
  // later slots execute.
  'MP.5': whenever({
    cite: `${PMS}, §3`,
    when: (c) =>
      isGap(c) &&
      (!c.isEnabled('PSW-NOOP') ||
        c.options.gaps === 'noop' ||
        (c.options.gaps === 'next command' && c.self.leading!.queue.length === 0)),
    then: (c) => {
      const leading = c.self.leading!;
      if (c.isEnabled('PSW-NOOP')) return propose(c, leading.next, noop(c.self.ballot), leading.queue);
      return [
        set<ServerState>({ leading: { ...leading, next: leading.next + 1 } }),
        note('left open', { at: leading.next }),
      ];
    },
  }),

  'MP.5c': whenever({
    cite: `${PSB}, Send_Proposal`,
    when: (c) => isGap(c) && c.options.gaps !== 'noop' && c.self.leading!.queue.length > 0,
    then: (c) => {
      const leading = c.self.leading!;
      return propose(c, leading.next, leading.queue[0]!, restOfQueue(leading));
    },
  }),

  // The promises of MP.3 cover this slot too, and reported nothing for it, so phase 2 is enough.
  'MP.6': whenever({
    cite: `${PMS}, §3`,
    when: (c) => {
      const slot = freeSlot(c);
      return slot !== undefined && isPrepared(c, slot);
    },
    then: (c) => {
      const leading = c.self.leading!;
      return propose(c, leading.next, leading.queue[0]!, restOfQueue(leading));
    },
  }),

  'MP.7': onTimer('resend', {
    cite: `${PMS}, §3`,
    then: (c) => {
      const plan = retransmit(c);
      return plan.length === 0 || plan.some((effect) => effect.do === 'start')
        ? plan
        : [...plan, start('resend')];
    },
  }),

  // A higher ballot exists. Retrying at once could preempt it in turn, for ever.
  'MP.8': onMessage('Nack', {
    cite: `${PMS}, §2.4; §3`,
    when: ({ self, message }) => self.role !== 'follower' && message.ballot === self.ballot,
    then: ({ self, message }) => {
      const patience = self.role === 'candidate' ? doubledBackoff(self) : self.patience;
      return [
        ...stepDown(self),
        set<ServerState>({ heard: Math.max(self.heard, message.np), leader: null, patience }),
        start('election', patience),
        note('stepped down', { at: message.np }),
      ];
    },
  }),

  'MP.8s': onMessage('Nack', {
    cite: `${PMS}, §2.2`,
    then: ({ self, message }) => [
      set<ServerState>({ heard: Math.max(self.heard, message.np) }),
      note('ignored', { because: 'stale' }),
    ],
  }),

  // Followers take this leader's value for the chosen one in every slot below its firstUnchosen (LR.3). It
  // must therefore stop leading before it learns of a slot that a higher ballot has won with another value.
  'MP.8a': onMessage('Accepted', {
    cite: `${PMS}, §2.4`,
    continues: true,
    when: ({ self, message }) => self.role === 'leader' && message.ballot > self.ballot,
    then: ({ self, message }) => [
      ...stepDown(self),
      set<ServerState>({ heard: Math.max(self.heard, message.ballot), leader: null }),
      start('election', self.patience),
      note('stepped down', { at: message.ballot }),
    ],
  }),

  'LE.3': whenever({
    cite: `${PMS}, §2.4; ${PSB}, VC_Proof`,
    when: (c) => c.self.role === 'leader' && !c.isRunning('heartbeat'),
    then: (c) => {
      const { ballot } = c.self;
      const body = { type: 'Heartbeat' as const, ballot, firstUnchosen: firstUnchosen(c.self) };
      return [...c.peers.map((peer) => send(peer, body)), start('heartbeat')];
    },
  }),
};
