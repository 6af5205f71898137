/** Minimal Paxos on signed statements, for comparing the exhaustive searches. */
import { set, sendSigned } from '../../../src/engine/effect.ts';
import { type Context, type Kind, rulesFor } from '../../../src/engine/rule.ts';
import { changedNode, propertyOf } from '../../../src/protocols/kit/judging.ts';
import { buildProtocol } from '../../../src/protocols/kit/protocol.ts';

type Payload =
  | { readonly type: 'Prepare'; readonly n: number }
  | { readonly type: 'Promise'; readonly n: number; readonly accepted: number; readonly value: string }
  | { readonly type: 'Accept'; readonly n: number; readonly value: string }
  | { readonly type: 'Accepted'; readonly n: number; readonly value: string };

interface Proposer {
  readonly n: number;
  readonly phase: number;
}
interface Acceptor {
  readonly promised: number;
  readonly accepted: number;
  readonly value: string;
}
interface Learner {
  readonly chosen: string;
}

const cite = 'Lamport, “Paxos Made Simple”, §2.2';
const proposers = rulesFor<Proposer, Payload>();
const acceptors = rulesFor<Acceptor, Payload>();
const learners = rulesFor<Learner, Payload>();

/** A majority, unless the `quorum` option overrides it. */
const quorum = <S>(c: Context<S, Payload>): number =>
  Number(c.options.quorum) || Math.floor(c.idsOf('acceptor').length / 2) + 1;

const proposer: Kind<Proposer, Payload> = {
  letter: 'P',
  initial: (id) => ({ n: Number(id.slice(1)), phase: 0 }),
  durable: () => ['n', 'phase'],
  timers: () => ({ begin: 10 }),
  rules: {
    'P.0': proposers.onBoot({
      cite,
      says: 'Start the proposal timer.',
      when: ({ self }) => self.phase === 0,
      then: () => [{ do: 'start', timer: 'begin' }],
    }),
    'P.1': proposers.onTimer('begin', {
      cite,
      says: 'Send Prepare to all acceptors.',
      then: (c) => [set({ phase: 1 }), sendSigned(c.idsOf('acceptor'), { type: 'Prepare', n: c.self.n })],
    }),
    'P.2': proposers.whenEnough('Promise', {
      cite,
      says: 'After a quorum of promises, propose the value with the highest ballot, or a new one.',
      needed: quorum,
      same: ({ n }) => n,
      when: ({ self, message }) => self.phase === 1 && message.n === self.n,
      then: (c) => {
        const { value } = c.proof
          .map(({ body }) => body)
          .reduce((last, one) => (one.accepted > last.accepted ? one : last));
        const isFree = value === '' || !c.isEnabled('ADOPT');
        return [
          set({ phase: 2 }),
          sendSigned(c.idsOf('acceptor'), {
            type: 'Accept',
            n: c.self.n,
            value: isFree ? `v${c.self.n}` : value,
          }),
        ];
      },
    }),
  },
};

const acceptor: Kind<Acceptor, Payload> = {
  letter: 'A',
  initial: () => ({ promised: 0, accepted: 0, value: '' }),
  durable: () => ['promised', 'accepted', 'value'],
  timers: () => ({}),
  rules: {
    'A.1': acceptors.whenEnough('Prepare', {
      cite,
      says: 'Promise a higher ballot, and report the last accepted value.',
      when: ({ self, message }) => message.n > self.promised,
      then: ({ self, message: { n }, from }) => [
        set({ promised: n }),
        sendSigned([from], { type: 'Promise', n, accepted: self.accepted, value: self.value }),
      ],
    }),
    'A.2': acceptors.whenEnough('Accept', {
      cite,
      says: 'Accept a proposal unless a higher ballot was promised.',
      when: (c) =>
        c.message.n > c.self.accepted && (c.message.n >= c.self.promised || !c.isEnabled('KEEP-PROMISE')),
      then: (c) => {
        const { n, value } = c.message;
        return [
          set({ promised: Math.max(n, c.self.promised), accepted: n, value }),
          sendSigned(c.idsOf('learner'), { type: 'Accepted', n, value }),
        ];
      },
    }),
  },
};

const learner: Kind<Learner, Payload> = {
  letter: 'L',
  initial: () => ({ chosen: '' }),
  durable: () => [],
  timers: () => ({}),
  rules: {
    'L.1': learners.whenEnough('Accepted', {
      cite,
      says: 'A value is chosen when a quorum accepts it in one ballot.',
      needed: quorum,
      when: ({ self }) => self.chosen === '',
      then: ({ message }) => [set({ chosen: message.value })],
    }),
  },
};

/** The acceptors that have ever accepted each ballot and value. */
type Past = Readonly<Record<string, readonly string[]>>;

export const paxosModel = buildProtocol({
  id: 'paxos-model',
  title: 'Paxos on statements',
  cite,
  kinds: { proposer, acceptor, learner },
  options: {
    quorum: { label: 'Quorum', says: 'The quorum size; 0 for a majority.', value: 0, min: 0, max: 5 },
  },
  history: {
    start: (): Past => ({}),
    next: (past, event) => {
      const is = changedNode(event)?.is;
      if (is?.kind !== 'acceptor') return past;
      const { accepted, value } = is.state as Acceptor;
      if (accepted === 0) return past;
      const key = `${accepted} ${value}`;
      const by = (past as Past)[key] ?? [];
      return by.includes(is.id) ? past : { ...(past as Past), [key]: [...by, is.id].sort() };
    },
  },
  properties: {
    AGREE: propertyOf(
      'AGREE',
      { name: 'Agreement', cite, says: 'Only one value is ever chosen.' },
      ({ after }, history) => {
        const { cluster, options } = after.setup;
        const needed = Number(options.quorum) || Math.floor(cluster.byKind.get('acceptor')!.length / 2) + 1;
        const chosen = Object.entries(history as Past)
          .filter(([, by]) => by.length >= needed)
          .map(([key]) => key.split(' ')[1]!);
        return new Set(chosen).size > 1
          ? { says: `${chosen.join(' and ')} are chosen`, nodes: [] }
          : undefined;
      },
    ),
  },
  switches: {
    ADOPT: { says: 'Proposers ignore accepted values.', rules: ['P.2'], breaks: ['AGREE'] },
    'KEEP-PROMISE': { says: 'Acceptors break promises.', rules: ['A.2'], breaks: ['AGREE'] },
  },
  scenarios: [
    { id: 'two', title: 'Two proposers', says: 'Two ballots.', nodes: { proposer: 2, acceptor: 3 } },
  ],
  sizes: [{ proposer: [1, 3], acceptor: [1, 5], learner: [0, 1] }],
  symmetric: () => ['acceptor'],
});
