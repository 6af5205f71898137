/**
 * Reliable broadcast: if one correct node delivers a value, all do, despite message loss. This is the
 * smallest built-in protocol, and a template for new ones.
 */
import { type Effect, send, set, start, stop } from '../../engine/effect.ts';
import { type Context, type Kind, rulesFor } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { defineProtocol } from '../kit/protocol.ts';

// 1. Node state and messages.
interface State {
  readonly news: string;
  /** The peers that have acknowledged, in node order. */
  readonly thanked: readonly NodeId[];
}
type Message = { readonly type: 'News'; readonly news: string } | { readonly type: 'Thanks' };
type Self = Context<State, Message>;

const cite = 'Hadzilacos and Toueg 1993, §3';
const { onBoot, onCommand, onMessage, onTimer } = rulesFor<State, Message>();

const isTold = ({ self, peers }: Self): boolean => self.thanked.length === peers.length;

/** Sends to peers that have not acknowledged, and restarts the retry timer. */
const sendToPending = ({ self, peers }: Self, news: string): readonly Effect<State, Message>[] => [
  ...peers.filter((to) => !self.thanked.includes(to)).map((to) => send(to, { type: 'News', news } as const)),
  start('again'),
];

/** Stores and relays the first value that the node receives. */
const deliver = (c: Self, news: string, relays = true): readonly Effect<State, Message>[] =>
  c.self.news === '' ? [set<State>({ news }), ...(relays ? sendToPending(c, news) : [])] : [];

// 2. The rules, each with a citation, a description and its narration.
const node: Kind<State, Message> = {
  letter: 'N',
  initial: () => ({ news: '', thanked: [] }),
  durable: () => ['news'],
  timers: () => ({ again: 150 }),
  decision: ({ news }) => news,
  rules: {
    'B.1': onCommand({
      cite,
      says: 'The sender stores the value and sends it to every other node.',
      then: (c) => deliver(c, c.command),
      narrate: ({ id, before, after }) =>
        before.news === ''
          ? `${id} broadcasts ${after.news}.`
          : `${id} already has a value, so it sends nothing.`,
    }),
    'B.2': onMessage('News', {
      cite,
      says: 'A receiver acknowledges the value and relays it, because the sender may crash before reaching every node.',
      then: (c) => [...deliver(c, c.message.news, c.isEnabled('PASS-ON')), send(c.from, { type: 'Thanks' })],
      narrate: ({ id, before, after, message }) =>
        `${id} receives “${message.body.news}” from ${message.from}${before.news === after.news ? ', but already has a value' : ''}.`,
    }),
    'B.3': onMessage('Thanks', {
      cite,
      says: 'Stop resending to a node once it acknowledges.',
      when: ({ self, from }) => !self.thanked.includes(from),
      then: (c) => [
        set<State>({ thanked: c.peers.filter((id) => id === c.from || c.self.thanked.includes(id)) }),
        ...(c.self.thanked.length + 1 === c.peers.length ? [stop('again')] : []),
      ],
      narrate: ({ id, message }) => `${id} records the acknowledgment from ${message.from}.`,
    }),
    'B.4': onTimer('again', {
      cite,
      says: 'On a timeout, resend to the nodes that have not acknowledged.',
      when: (c) => !isTold(c),
      then: (c) => sendToPending(c, c.self.news),
      narrate: ({ id }) => `${id} resends to the nodes that have not acknowledged.`,
    }),
    'B.5': onBoot({
      cite,
      says: 'After a restart, resume sending the stored value.',
      when: ({ self }) => self.news !== '',
      then: (c) => sendToPending(c, c.self.news),
      narrate: ({ id, after }) => `${id} reads ${after.news} from disk and resends it.`,
    }),
  },
};

export const broadcast = defineProtocol({
  id: 'broadcast',
  title: 'Reliable broadcast',
  cite,
  kinds: { node },
  fields: { news: 'The value that it has delivered.', thanked: 'The nodes that have acknowledged it.' },
  fieldNames: { news: 'value', thanked: 'acked' },
  viewModel: {
    names: { News: 'Data', Thanks: 'Ack', again: 'retry' },
    keyEventText: ({ subject, value }) => `${subject} has “${value as string}”.`,
  },

  // 3. Safety properties.
  properties: {
    INTEGRITY: propertyOf(
      'INTEGRITY',
      { name: 'Integrity', cite, says: 'A delivered value never changes.' },
      (event) => {
        const { was, is } = changedNode(event) ?? {};
        const [before, after] = [was, is].map((one) => (one?.state as State | undefined)?.news);
        return is && before && before !== after
          ? { says: `${is.id} replaced ${before} with ${after}.`, nodes: [is.id] }
          : undefined;
      },
    ),
  },

  // 4. Starting points for the lab.
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: { allows: (_, __, { last }) => last === undefined },
  scenarios: [
    {
      id: 'four',
      title: 'Four nodes',
      says: 'N1 broadcasts a value. Drop messages or crash N1, and see which nodes still receive it.',
      nodes: { node: 4 },
      script: ['submit meet to N1'],
    },
    { id: 'two', title: 'Two nodes', says: 'One sender and one receiver.', nodes: { node: 2 } },
  ],

  // 5. Tests: every file in `scenes/*.txt` runs automatically.

  // The rest is optional: a rule switch, the workload, and which nodes still await a result.
  switches: {
    'PASS-ON': {
      says: 'Receivers do not relay the value.',
      rules: ['B.2'],
      breaks: [],
      stalls:
        'If the sender crashes or cannot reach some nodes, only the nodes that already have the value can pass it on.',
    },
  },
  ruleGroups: { B: 'All nodes' },
  sizes: [{ node: [2, 7] }],
  commands: () => ['meet'],
  requests: ({ nodes }) =>
    nodes.filter(({ up }) => up).map(({ id }) => ({ kind: 'command', node: id, command: 'meet' })),
  waiting: ({ nodes }) =>
    nodes.some(({ state }) => state.news !== '')
      ? nodes.filter(({ state }) => state.news === '').map(({ id }) => id)
      : [],
});
