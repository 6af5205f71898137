/** The rules of the ABD register: replicas keep the newest version, and clients query a quorum and then store. */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import type { SizeContext } from '../../engine/quorum.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { canStart, dequeue } from './client-queue.ts';
import { quorumSize } from './quorum-size.ts';
import {
  type ClientState,
  FIRST,
  type Operation,
  type RegisterBody,
  type ServerState,
  type Versioned,
} from './state.ts';

export const cite = 'Attiya, Bar-Noy & Dolev 1995';

type Client = Context<ClientState, RegisterBody>;
type Plan = readonly Effect<ClientState, RegisterBody>[];
const forServers = bareRulesFor<ServerState, RegisterBody>();
const forClients = bareRulesFor<ClientState, RegisterBody>();
const update = set<ClientState>;

const isNewer = (c: { isEnabled(rule: string): boolean }, a: Versioned, b: Versioned): boolean =>
  a.t > b.t || (a.t === b.t && a.by > b.by && c.isEnabled('RSW-NAME'));

const versionOf = ({ t, by, value }: Versioned): Versioned => ({ t, by, value });

export const needed = (c: SizeContext, phase: 'reads' | 'writes'): number =>
  phase === 'reads' && !c.isEnabled('RSW-MEET') ? 1 : quorumSize(c.options, c.idsOf('server').length, phase);

export const replicaRules = {
  'S.1': forServers.onMessage('Ask', {
    cite,
    then: ({ self, message, from }) => [send(from, { type: 'Told', seq: message.seq, ...self.held })],
  }),

  // A replica that keeps a newer version acknowledges too: the sender needs only to know that none holds an
  // older one.
  'S.2': forServers.onMessage('Store', {
    cite,
    then: (c) => [
      ...(isNewer(c, c.message, c.self.held) || !c.isEnabled('RSW-NEWER')
        ? [set<ServerState>({ held: versionOf(c.message) })]
        : []),
      send(c.from, { type: 'Stored', seq: c.message.seq }),
    ],
  }),
};

const toAll = (c: Client, body: RegisterBody): Plan => [
  ...c.idsOf('server').map((to) => send(to, body)),
  start('again'),
];

const store = (c: Client, now: Operation, best: Versioned): Plan => {
  const seq = c.self.seq + 1;
  return [
    update({ seq, now: { ...now, phase: 'store', best, from: [] }, t: Math.max(c.self.t, best.t) }),
    ...toAll(c, { type: 'Store', seq, ...best }),
  ];
};

const done = (now: Operation): Plan => [
  update({ now: null, last: `${now.kind} ${now.value}` }),
  stop('again'),
  note('done', { because: now.value }),
];

export const clientRules = {
  'C.1': forClients.whenever({
    cite,
    when: canStart,
    then: (c) => {
      const { kind, value, queue } = dequeue(c.self);
      const now: Operation = { kind, value, phase: 'ask', best: FIRST, from: [] };
      const begun = [update({ queue, now }), note(kind, { because: value })];
      if (kind === 'write' && !c.isEnabled('RSW-ASK'))
        return [...begun, ...store(c, now, { t: c.self.t + 1, by: c.id, value })];
      const seq = c.self.seq + 1;
      return [...begun, update({ seq }), ...toAll(c, { type: 'Ask', seq })];
    },
  }),

  // This quorum intersects that of every completed write, so `best` is at least as new. A reader writes it
  // back, or a later read could return an older value.
  'C.2': forClients.onMessage('Told', {
    cite,
    when: ({ self, message, from }) =>
      self.now?.phase === 'ask' && message.seq === self.seq && !self.now.from.includes(from),
    then: (c) => {
      const { now } = c.self;
      const from = [...now!.from, c.from];
      const best = isNewer(c, c.message, now!.best) ? versionOf(c.message) : now!.best;
      if (from.length < needed(c, 'reads')) return [update({ now: { ...now!, best, from } })];
      if (now!.kind === 'write') return store(c, now!, { t: best.t + 1, by: c.id, value: now!.value });
      const found = { ...now!, value: best.value, from };
      return c.isEnabled('RSW-BACK') ? store(c, found, best) : done(found);
    },
  }),

  'C.3': forClients.onMessage('Stored', {
    cite,
    when: ({ self, message, from }) =>
      self.now?.phase === 'store' && message.seq === self.seq && !self.now.from.includes(from),
    then: (c) => {
      const now = { ...c.self.now!, from: [...c.self.now!.from, c.from] };
      return now.from.length < needed(c, 'writes') ? [update({ now })] : done(now);
    },
  }),

  'C.4': forClients.onMessage(['Told', 'Stored'], {
    cite,
    then: () => [note('ignored')],
  }),

  'C.5': forClients.onTimer('again', {
    cite,
    when: ({ self }) => self.now !== null,
    then: (c) => {
      const { now, seq } = c.self;
      const body: RegisterBody =
        now!.phase === 'ask' ? { type: 'Ask', seq } : { type: 'Store', seq, ...now!.best };
      const silent = c.idsOf('server').filter((id) => !now!.from.includes(id));
      return [...silent.map((to) => send(to, body)), start('again')];
    },
  }),
};
