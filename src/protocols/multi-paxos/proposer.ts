/** The proposer role: leader election, phase 1 for all slots at once, and phase 2 per slot. */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import { type Context, rulesFor } from '../../engine/rule.ts';
import { listInWords, plural } from '../../engine/words.ts';
import type { NodeId } from '../../engine/world.ts';
import { gapsOf, type Outcome, reportsOf, mergePromises } from './phase1.ts';
import {
  type Accept,
  ballotAfter,
  type Entry,
  knows,
  type LeaderState,
  majority,
  noop,
  type PaxosBody,
  type Prepare,
  type Promised,
  type ServerState,
} from './state.ts';
import { withTally } from './tallies.ts';
import { slotsInWords } from './words.ts';

export type Self = Context<ServerState, PaxosBody>;
export type Plan = readonly Effect<ServerState, PaxosBody>[];

const { onMessage, onTimer, onBoot, whenever } = rulesFor<ServerState, PaxosBody>();

const PMS = 'Lamport, Paxos Made Simple 2001';
const PSB = 'Kirsch & Amir 2008, Paxos for System Builders';

/** The cap on the election timeout's multiplier. */
const MAX_BACKOFF = 8;

/** More forced slots than this are narrated in one sentence. */
const MAX_SENTENCES = 4;

/** A majority. With PSW-MAJ off, half suffices and quorums may be disjoint. */
export const quorum = (c: Pick<Self, 'size' | 'isEnabled'>): number =>
  c.isEnabled('PSW-MAJ') ? majority(c.size) : Math.ceil(c.size / 2);

/** The fields that are reset on becoming a follower. */
const followerReset = { role: 'follower', ballot: 0, promises: [], leading: null } as const;

/** Reverts a leader or candidate to follower. */
export function stepDown(self: ServerState): Plan {
  if (self.role === 'follower') return [];
  const quiet: Plan = [set<ServerState>(followerReset), stop('resend')];
  return self.role === 'leader' ? [...quiet, stop('heartbeat')] : quiet;
}

/** The timeout multiplier after a failed election. */
const doubled = (self: ServerState): number => Math.min(MAX_BACKOFF, self.patience * 2);

/** The first slot that a server does not know to be chosen. */
export const firstUnchosen = (self: Pick<ServerState, 'chosen'>): number => self.chosen + 1;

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

const restOf = ({ queue }: LeaderState): readonly Entry[] => queue.slice(1);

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

/** Whether phase 1 is in progress. */
export const isPreparing = ({ role, leading }: ServerState): boolean =>
  role === 'candidate' || (leading !== null && leading.asking > 0);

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

const again = (c: Self): Plan => [...resendPrepares(c), ...resendAccepts(c)];

const commandAt = (state: ServerState, slot: number): string =>
  state.log.at(slot)?.entry.command ?? 'nothing';

/** Leader election by timeout. It affects only liveness: ballots keep competing leaders safe. */
export const electionRules = {
  'LE.BOOT': onBoot({
    cite: `${PMS}, §2.4`,
    says: 'A server reads its stable storage and starts as a follower.',
    then: () => [start('election')],
    narrate: ({ id, after, world }) =>
      world.off.includes('PSW-DISK')
        ? `${id} becomes a follower. It has forgotten anything that it promised or accepted.`
        : `${id} becomes a follower and reads its promise (ballot ${after.np}) and ${plural([...after.log.entries()].length, 'accepted slot')} from disk.`,
  }),

  'LE.2': onTimer('election', {
    cite: `${PSB}, progress timer`,
    says: 'A candidate that times out doubles its election timeout and tries again.',
    continues: true,
    when: ({ self }) => self.role === 'candidate',
    then: ({ self }) => [set<ServerState>({ patience: doubled(self) }), note('failed', { at: self.ballot })],
    narrate: ({ id, before }) =>
      `${id} times out with only ${plural(before.promises.length, 'promise')} for ballot ${before.ballot}.`,
  }),

  'LE.1': onTimer('election', {
    cite: `${PMS}, §2.4`,
    says: 'A follower becomes a candidate when its election timeout expires.',
    continues: true,
    when: ({ self }) => self.role === 'follower',
    then: () => [set<ServerState>({ role: 'candidate', leader: null })],
    narrate: ({ id }) => `${id} tries to become leader.`,
  }),
};

/** Phase 1 of a new leader. */
export const phase1Rules = {
  'MP.1': onTimer('election', {
    cite: `${PMS}, §3`,
    says: 'Choose a ballot above any seen, and send one Prepare for all slots from the first unchosen one onward.',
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
    narrate: ({ id, after }) =>
      `${id} promises ballot ${after.ballot} to itself, and sends Prepare for all slots from ${firstUnchosen(after)} onward.`,
  }),

  'MP.2': onMessage('Promise', {
    cite: `${PMS}, §2.2, phase 2a; §3`,
    says: 'Count one Promise per server for this ballot, and record what each reports.',
    when: isAwaited,
    then: ({ self, message, from }) => [
      set<ServerState>({ promises: [...self.promises, { from, reports: message.reports }] }),
    ],
    narrate: ({ id, after, before, message }) => {
      const { reports } = message.body;
      const what = reports.length === 0 ? 'nothing' : slotsInWords(reports.map(({ slot }) => slot));
      const count =
        after.role === 'leader' && before.role !== 'leader'
          ? ''
          : `: ${plural(after.promises.length, 'promise')} so far, its own included`;
      return `${id} receives a Promise from ${message.from} that reports ${what}${count}.`;
    },
  }),

  'MP.2s': onMessage('Promise', {
    cite: `${PMS}, §2.2`,
    says: 'A promise for another ballot, or one more than needed, is ignored.',
    then: () => [note('ignored', { because: 'stale' })],
    narrate: ({ id, message }) =>
      `${id} ignores the promise from ${message.from} for ballot ${message.body.ballot}: it is no longer waiting for it.`,
  }),

  'MP.3': whenever({
    cite: `${PMS}, §3`,
    says: 'With a quorum of promises, become leader. In each slot, adopt the value known to be chosen, or else that of the highest ballot reported.',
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
    narrate: ({ id, after, fired }) => {
      const { forced, horizon } = after.leading ?? { forced: {}, horizon: 0 };
      const slots = Object.keys(forced).map(Number);
      const gaps = gapsOf(after, { forced, horizon }).filter((slot) => !after.log.at(slot)?.entry.noop);
      const news = fired.notes.find(({ what }) => what === 'learned');
      const bound = slots.length > 0 ? ` It must keep the reported value in ${slotsInWords(slots)}.` : '';
      const open = gaps.length > 0 ? ` It treats ${slotsInWords(gaps)} as free.` : '';
      const told = news
        ? ` It learns that ${plural(news.at!, 'more slot')} ${news.at === 1 ? 'was' : 'were'} chosen.`
        : '';
      return `That is a quorum (${listInWords(after.promises.map(({ from }) => from))}): ${id} leads ballot ${after.ballot}.${told}${bound}${open}`;
    },
  }),

  'MP.3e': whenever({
    cite: `${PMS}, §2.2`,
    says: 'If phase 1 runs per slot, send a Prepare before each new command.',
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
    narrate: ({ id, after }) =>
      `${id} first sends Prepare for slot ${after.leading?.asking}, still in ballot ${after.ballot}.`,
  }),

  'MP.3q': whenever({
    cite: `${PMS}, §2.2, phase 2a`,
    says: 'With a quorum of promises for the slot, adopt any reported value and start phase 2.',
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
    narrate: ({ id, after }) => `${id} has a quorum of promises for slot ${after.leading?.prepared}.`,
  }),
};

/** Phase 2: forced values first, then gaps, then client commands. */
export const phase2Rules = {
  'MP.4k': whenever({
    cite: `${PSB}, Send_Proposal`,
    says: 'Skip a slot that is known to be chosen.',
    when: ({ self }) => self.leading !== null && knows(self, self.leading.next),
    then: ({ self }) => {
      let { next } = self.leading!;
      while (knows(self, next)) next++;
      return [set<ServerState>({ leading: { ...self.leading!, next } })];
    },
    narrate: () => '',
  }),

  'MP.4': whenever({
    cite: `${PMS}, §2.2, phase 2a; §3`,
    says: 'Propose each adopted value again, in the new ballot.',
    when: isForced,
    then: (c) => {
      const { next, forced, queue } = c.self.leading!;
      return propose(c, next, forced[next]!.entry, queue);
    },
    narrate: ({ id, after, fired }) => {
      const slot = fired.notes[0]!.at!;
      const slots = Object.keys(after.leading?.forced ?? {}).map(Number);
      if (slots.length <= MAX_SENTENCES)
        return `${id} must propose ${commandAt(after, slot)} again for slot ${slot}, in ballot ${after.ballot}.`;
      // A long list is narrated once, at its last slot.
      return slot === Math.max(...slots)
        ? `${id} proposes all of them again, in ballot ${after.ballot}.`
        : '';
    },
  }),

  'MP.5': whenever({
    cite: `${PMS}, §3`,
    says: 'Fill each gap with a no-op, so that later slots can be executed.',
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
    narrate: ({ id, fired }) =>
      fired.notes[0]!.what === 'left open'
        ? `${id} leaves slot ${fired.notes[0]!.at} open.`
        : `${id} fills the gap in slot ${fired.notes[0]!.at} by proposing NOOP.`,
  }),

  'MP.5c': whenever({
    cite: `${PSB}, Send_Proposal`,
    says: 'Optionally, fill a gap with the next queued command.',
    when: (c) => isGap(c) && c.options.gaps !== 'noop' && c.self.leading!.queue.length > 0,
    then: (c) => {
      const leading = c.self.leading!;
      return propose(c, leading.next, leading.queue[0]!, restOf(leading));
    },
    narrate: ({ id, after, fired }) => {
      const slot = fired.notes[0]!.at!;
      return `${id} fills the gap in slot ${slot} with ${commandAt(after, slot)}.`;
    },
  }),

  'MP.6': whenever({
    cite: `${PMS}, §3`,
    says: 'Run phase 2 for a new command in the next free slot, at most α slots past the chosen prefix.',
    when: (c) => {
      const slot = freeSlot(c);
      return slot !== undefined && isPrepared(c, slot);
    },
    then: (c) => {
      const leading = c.self.leading!;
      return propose(c, leading.next, leading.queue[0]!, restOf(leading));
    },
    narrate: ({ id, after, fired }) => {
      const slot = fired.notes[0]!.at!;
      return `${id} proposes ${commandAt(after, slot)} for slot ${slot} in ballot ${after.ballot}.`;
    },
  }),

  'MP.7': onTimer('resend', {
    cite: `${PMS}, §3`,
    says: 'On a timeout, resend requests to servers that have not replied.',
    then: (c) => {
      const plan = again(c);
      return plan.length === 0 || plan.some((effect) => effect.do === 'start')
        ? plan
        : [...plan, start('resend')];
    },
    narrate: ({ id, after }) =>
      isPreparing(after) || after.tallies.length > 0 ? `${id} resends its unanswered requests.` : '',
  }),

  'MP.8': onMessage('Nack', {
    cite: `${PMS}, §2.4; §3`,
    says: 'On a Nack with a higher ballot, step down. Retrying immediately could cause a livelock.',
    when: ({ self, message }) => self.role !== 'follower' && message.ballot === self.ballot,
    then: ({ self, message }) => {
      const patience = self.role === 'candidate' ? doubled(self) : self.patience;
      return [
        ...stepDown(self),
        set<ServerState>({ heard: Math.max(self.heard, message.np), leader: null, patience }),
        start('election', patience),
        note('stepped down', { at: message.np }),
      ];
    },
    narrate: ({ id, before, message }) =>
      `${id} learns of ballot ${message.body.np} from ${message.from} and ${before.role === 'leader' ? 'stops leading' : 'abandons'} ballot ${before.ballot}.`,
  }),

  'MP.8s': onMessage('Nack', {
    cite: `${PMS}, §2.2`,
    says: 'On a Nack for an abandoned ballot, only record the higher number.',
    then: ({ self, message }) => [
      set<ServerState>({ heard: Math.max(self.heard, message.np) }),
      note('ignored', { because: 'stale' }),
    ],
    narrate: ({ id, message }) =>
      `${id} receives a Nack from ${message.from} for ballot ${message.body.ballot}, which it has already abandoned.`,
  }),

  'MP.8a': onMessage('Accepted', {
    cite: `${PMS}, §2.4`,
    says: 'A leader that sees an acceptance in a higher ballot steps down. Otherwise it could report a slot as chosen in which its own value has lost.',
    continues: true,
    when: ({ self, message }) => self.role === 'leader' && message.ballot > self.ballot,
    then: ({ self, message }) => [
      ...stepDown(self),
      set<ServerState>({ heard: Math.max(self.heard, message.ballot), leader: null }),
      start('election', self.patience),
      note('stepped down', { at: message.ballot }),
    ],
    narrate: ({ id, before, message }) =>
      `${id} learns of ballot ${message.body.ballot} from ${message.from} and stops leading ballot ${before.ballot}.`,
  }),

  'LE.3': whenever({
    cite: `${PMS}, §2.4; ${PSB}, VC_Proof`,
    says: 'A leader sends heartbeats that carry its ballot and its first unchosen slot.',
    when: (c) => c.self.role === 'leader' && !c.isRunning('heartbeat'),
    then: (c) => {
      const { ballot } = c.self;
      const body = { type: 'Heartbeat' as const, ballot, firstUnchosen: firstUnchosen(c.self) };
      return [...c.peers.map((peer) => send(peer, body)), start('heartbeat')];
    },
    narrate: ({ id, before }) =>
      before.role === 'leader' ? `${id} broadcasts a heartbeat.` : 'It announces this with a heartbeat.',
  }),
};
