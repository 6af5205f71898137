/**
 * The ABD register, which uses quorums without a leader or consensus: Attiya, Bar-Noy and Dolev, “Sharing
 * Memory Robustly in Message-Passing Systems” (JACM 1995), with multiple writers after Lynch and Shvartsman
 * (1997).
 */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import { type Context, type Kind, rulesFor } from '../../engine/rule.ts';
import { type Node, nodeOf } from '../../engine/world.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { messagesSent } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { fieldsFrom } from '../kit/replica-view-model.ts';
import { registerMessageDisplay, registerNames } from './message-display.ts';
import { canStart, clientDisplay, dequeue, queueRules, rows, workload } from './client-queue.ts';
import { endsOperation, history, linearizability, sometimes } from './history.ts';
import { clientClaims, headline, operations } from './operations.ts';
import { scenarios } from './scenarios.ts';
import {
  type ClientState,
  FIRST,
  type Operation,
  type RegisterBody,
  type ServerState,
  type Versioned,
} from './state.ts';
import { switches } from './switches.ts';
import { quorumSize } from './quorum-size.ts';
import { pseudocode } from './pseudocode.ts';

const cite = 'Attiya, Bar-Noy & Dolev 1995';

type Client = Context<ClientState, RegisterBody>;
type Plan = readonly Effect<ClientState, RegisterBody>[];
const forServers = rulesFor<ServerState, RegisterBody>();
const forClients = rulesFor<ClientState, RegisterBody>();
const { enqueue, resume } = queueRules<ClientState, RegisterBody>(cite, 'again');
const update = set<ClientState>;

const isNewer = (c: { isEnabled(rule: string): boolean }, a: Versioned, b: Versioned): boolean =>
  a.t > b.t || (a.t === b.t && a.by > b.by && c.isEnabled('RSW-NAME'));

const versionOf = ({ t, by, value }: Versioned): Versioned => ({ t, by, value });

const needed = (c: Client, phase: 'reads' | 'writes'): number =>
  phase === 'reads' && !c.isEnabled('RSW-MEET') ? 1 : quorumSize(c.options, c.idsOf('server').length, phase);

const server: Kind<ServerState, RegisterBody> = {
  letter: 'S',
  initial: () => ({ held: FIRST }),
  durable: () => ['held'],
  timers: () => ({}),
  rules: {
    'S.1': forServers.onMessage('Ask', {
      cite,
      says: 'On Query, a replica returns its value and timestamp.',
      then: ({ self, message, from }) => [send(from, { type: 'Told', seq: message.seq, ...self.held })],
      narrate: ({ id, after, message }) => `${id} returns ${after.held.value} to ${message.from}.`,
    }),
    'S.2': forServers.onMessage('Store', {
      cite,
      says: 'On Update, a replica stores the value only if its timestamp is higher. It always acknowledges.',
      then: (c) => [
        ...(isNewer(c, c.message, c.self.held) || !c.isEnabled('RSW-NEWER')
          ? [set<ServerState>({ held: versionOf(c.message) })]
          : []),
        send(c.from, { type: 'Stored', seq: c.message.seq }),
      ],
      narrate: ({ id, before: { held }, after, world, message: { body } }) => {
        if (body.t === held.t && body.by === held.by)
          return `${id} already has this version and acknowledges it.`;
        const isOlder = body.t < held.t || (body.t === held.t && body.by < held.by);
        if (after.held !== held)
          return `${id} stores ${body.value}${isOlder ? `, overwriting the newer ${held.value}` : ''}.`;
        return `${id} acknowledges, but keeps ${held.value}, which has ${body.t === held.t ? 'the same timestamp' : 'a higher timestamp'}${body.t === held.t && !world.off.includes('RSW-NAME') ? ' and a higher writer id' : ''}.`;
      },
    }),
  },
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

const client: Kind<ClientState, RegisterBody> = {
  letter: 'C',
  initial: () => ({ seq: 0, t: 0, now: null, queue: [], last: '' }),
  durable: () => ['seq', 't', 'now', 'queue', 'last'],
  timers: ({ patience }) => ({ again: Number(patience) }),
  rules: {
    'C.0': enqueue,
    'C.1': forClients.whenever({
      cite,
      says: 'Every read and write starts with a Query to all replicas.',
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
      narrate: ({ id, after: { now } }) =>
        now!.kind === 'read'
          ? `${id} starts a read.`
          : `${id} starts to write ${now!.value}${now!.phase === 'store' ? ' without querying the servers for a timestamp' : ''}.`,
    }),
    'C.2': forClients.onMessage('Told', {
      cite,
      says: 'After a read quorum replies, take the highest timestamp. A writer sends Update with a higher one; a reader writes back the value it found.',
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
      narrate: ({ id, after: { now }, fired, message: { from, body } }) => {
        if (endsOperation(fired)) return `${id} returns ${fired.notes[0]!.because} without writing it back.`;
        if (now!.phase === 'ask') return `${id} receives ${body.value} from ${from}.`;
        return now!.kind === 'write'
          ? `${id} writes ${now!.value} with timestamp ${now!.best.t}.`
          : `${id} writes back ${now!.value}, the newest value it received.`;
      },
    }),
    'C.3': forClients.onMessage('Stored', {
      cite,
      says: 'An operation completes when a write quorum has acknowledged its Update.',
      when: ({ self, message, from }) =>
        self.now?.phase === 'store' && message.seq === self.seq && !self.now.from.includes(from),
      then: (c) => {
        const now = { ...c.self.now!, from: [...c.self.now!.from, c.from] };
        return now.from.length < needed(c, 'writes') ? [update({ now })] : done(now);
      },
      narrate: ({ id, before: { now }, fired, message }) =>
        endsOperation(fired)
          ? `${id} completes its ${now!.kind} of ${now!.value}.`
          : `${id} receives an acknowledgment from ${message.from}.`,
    }),
    'C.4': forClients.onMessage(['Told', 'Stored'], {
      cite,
      says: 'Ignore late and duplicate replies.',
      then: () => [note('ignored')],
      narrate: ({ id, message }) => `${id} ignores a late or duplicate reply from ${message.from}.`,
    }),
    'C.5': forClients.onTimer('again', {
      cite,
      says: 'On a timeout, resend to the replicas that have not replied.',
      when: ({ self }) => self.now !== null,
      then: (c) => {
        const { now, seq } = c.self;
        const body: RegisterBody =
          now!.phase === 'ask' ? { type: 'Ask', seq } : { type: 'Store', seq, ...now!.best };
        const silent = c.idsOf('server').filter((id) => !now!.from.includes(id));
        return [...silent.map((to) => send(to, body)), start('again')];
      },
      narrate: ({ id }) => `${id} times out and resends its request.`,
    }),
    'C.6': resume,
  },
};

const fields = {
  holds: 'The value with the highest timestamp received.',
  version: 'The counter and writer id of that value.',
};

const isClient = (node: Node): boolean => node.kind === 'client';
const heldBy = (node: Node): Versioned => (node.state as ServerState).held;

export const register = defineProtocol({
  id: 'register',
  title: 'Quorum register (ABD)',
  epoch: 'version',
  cite,
  kinds: { server, client },
  options: {
    reads: {
      label: 'Read quorum size',
      says: 'R, the number of replies to a Query. A write quorum has N − R + 1 replicas. 0 uses majorities.',
      value: 0,
      min: 0,
      max: 9,
      tries: [0, 1, 2, 3],
    },
    patience: {
      spelling: 'timeout',
      label: 'Retry timeout',
      says: 'Virtual ms before a client resends a request.',
      value: 120,
      min: 20,
      max: 5000,
    },
  },
  switches,
  history,
  sometimes,
  properties: {
    ONE: linearizability,
    FORWARD: propertyOf(
      'FORWARD',
      {
        name: 'Monotonic timestamps',
        aliases: ['Never back'],
        cite,
        says: 'A replica’s timestamp never decreases.',
      },
      (event) => {
        const { was, is } = changedNode(event) ?? {};
        if (!is || isClient(is)) return undefined;
        const [before, after] = [heldBy(was!), heldBy(is)];
        return after.t < before.t || (after.t === before.t && after.by < before.by)
          ? { says: `${is.id} replaced ${before.value} with the older ${after.value}.`, nodes: [is.id] }
          : undefined;
      },
    ),
  },
  viewModel: {
    nodeDisplay(node) {
      if (isClient(node)) return clientDisplay(node);
      const { t, by, value } = heldBy(node);
      return {
        role: node.up ? 'replica' : 'crashed',
        mark: 'none',
        card: [
          { text: value, strong: true },
          by ? { text: `ts ${t},${by}`, short: `${t},${by}` } : { text: 'ts 0' },
        ],
      };
    },
    messageDisplay: registerMessageDisplay,
    fields: (node) =>
      isClient(node)
        ? []
        : fieldsFrom(fields, {
            holds: heldBy(node).value,
            version: `${heldBy(node).t} ${heldBy(node).by}`.trim(),
          }),
    names: registerNames,
    rows,
    quorums: ({ fired, before, message }) =>
      fired
        .filter((one) => one.rule === 'C.3' && endsOperation(one))
        .map(({ node }) => {
          const { kind, from } = (nodeOf(before, node).state as ClientState).now!;
          return {
            members: [...from, message!.from].sort(),
            says: `quorum for ${node}’s ${kind}`,
            decides: true,
          };
        }),
    operations,
    headline,
  },
  scenarios,
  fields,
  fieldNames: { holds: 'value', version: 'timestamp' },
  claims: [...clientClaims, messagesSent],
  pseudocode,
  ruleGroups: { S: 'Replicas', C: 'Clients' },
  sizes: [{ server: [1, 9], client: [1, 4] }],
  searchClusters: [
    { server: 3, client: 2 },
    { server: 5, client: 3 },
  ],
  ...workload,
});
