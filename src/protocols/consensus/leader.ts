/**
 * Naive leader-based consensus: the leader collects values, picks one and announces it. Without failover it
 * is safe but can block; safe failover is what Paxos adds.
 */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import type { NodeDisplay, QuorumProgress } from '../../engine/view-model.ts';
import { type Context, type Kind, rulesFor } from '../../engine/rule.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import { field } from '../kit/field.ts';
import { crashAfterReaching } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { readRequest, withHeard } from './manual.ts';
import { history } from './history.ts';
import { options } from './options.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { sometimes } from './sometimes.ts';
import { decisionOf, type ProcessState, processWith, type Value, type ValueMessage } from './state.ts';
import { inputOf, valueDisplay } from './values.ts';
import { claims } from './vocabulary.ts';
import { decision } from '../kit/key-events.ts';
import { declaredTally } from '../kit/declared-display.ts';
import { processFacts } from './facts.ts';

interface VoterState extends ProcessState {
  /** The process that it believes is the leader. */
  readonly leader: NodeId;
  /** Always durable: distinguishes a restart from the first boot. */
  readonly hasBooted: boolean;
}
/** `Decided` announces the leader's final choice. */
type VoterBody = ValueMessage | { readonly type: 'Decided'; readonly value: Value };
type Self = Context<VoterState, VoterBody>;
type Plan = readonly Effect<VoterState, VoterBody>[];
type Voter = Node<VoterState>;

const { onBoot, onCommand, onMessage, onTimer, whenever } = rulesFor<VoterState, VoterBody>();
const cite = 'after the single acceptor of Lamport 2001 §2.2';

/** The values that a process holds, including its own, in node order. */
const votesOf = (
  id: NodeId,
  { input, heard }: ProcessState,
  ids: readonly NodeId[],
): readonly (readonly [from: NodeId, value: Value])[] =>
  ids.flatMap((from) => {
    const value = from === id ? input : heard.find((one) => one.from === from)?.values[0];
    return value === undefined || value === null ? [] : [[from, value] as const];
  });

const neededOf = (size: number, need: unknown): number => (need === 'all' ? size : Math.floor(size / 2) + 1);

const isOpen = ({ self }: Self): boolean => self.decisions.length === 0;

/** Sends the input to the leader and waits. The leader itself only waits for values. */
const vote = ({ self, id }: Pick<Self, 'self' | 'id'>, leader: NodeId): Plan => [
  set<VoterState>({ leader }),
  ...(leader === id || self.input === null
    ? []
    : [send(leader, { type: 'Value', value: self.input } as const)]),
  leader === id ? stop('patience') : start('patience'),
];

const process: Kind<VoterState, VoterBody> = {
  ...processFacts,
  role: ({ leader }, id) => (leader === id ? 'leader' : 'process'),
  epoch: ({ leader }, _, { setup }) => setup.cluster.ids.indexOf(leader) + 1,
  quorums(state, id, { setup: { cluster, options } }) {
    if (state.leader !== id || state.decisions.length > 0) return [];
    const had = votesOf(id, state, cluster.ids).map(([from]) => from);
    return [
      { awaits: 'Value', needed: neededOf(cluster.ids.length, options.need), had, voters: cluster.ids },
    ];
  },
  letter: 'P',
  initial: (id, _, options) => ({ ...processWith(inputOf(id, options)), leader: 'P1', hasBooted: false }),
  durable: (isEnabled) => (isEnabled('LSW-DISK') ? ['input', 'decisions', 'hasBooted'] : ['hasBooted']),
  timers: () => ({ patience: 150 }),
  rules: {
    'LC.1': onBoot({
      cite,
      says: 'Each process sends its value to the leader, initially P1.',
      when: isOpen,
      then: (c) => {
        // Without a disk, a restart also loses the input.
        const input = c.self.hasBooted && !c.isEnabled('LSW-DISK') ? null : c.self.input;
        return [
          set<VoterState>({ hasBooted: true, input }),
          ...vote({ id: c.id, self: { ...c.self, input } }, c.self.leader),
        ];
      },
      narrate: ({ id, after }) =>
        after.leader === id ? `${id} waits for values.` : `${id} sends its value to ${after.leader}.`,
    }),
    'LC.4': onMessage('Value', {
      cite,
      says: 'After deciding, answer any further value with the decision.',
      when: (c) => !isOpen(c) && c.isEnabled('LSW-LATE'),
      then: ({ self, from }) => [send(from, { type: 'Decided', value: decisionOf(self)! })],
      narrate: ({ id, after, message }) => `${id} sends ${message.from} the decision, ${decisionOf(after)}.`,
    }),
    'LC.2': onMessage('Value', {
      cite,
      says: 'The leader records each value that it receives.',
      then: ({ self, from, message }) => [
        set<VoterState>({ heard: withHeard(self.heard, from, [message.value]) }),
      ],
      narrate: ({ id, message: { body, from } }) => `${id} receives ${body.value} from ${from}.`,
    }),
    'LC.3': whenever({
      cite,
      says: 'With a quorum of values, the leader decides that of the lowest-numbered process and broadcasts it.',
      when: (c) =>
        c.self.leader === c.id &&
        isOpen(c) &&
        votesOf(c.id, c.self, c.idsOf('process')).length >= neededOf(c.size, c.options.need),
      then: (c) => {
        const value = votesOf(c.id, c.self, c.idsOf('process'))[0]![1];
        return [
          set<VoterState>({ decisions: [value] }),
          ...c.peers.map((to) => send(to, { type: 'Decided', value } as const)),
        ];
      },
      narrate: ({ id, after }) => `${id} has a quorum, decides ${decisionOf(after)} and broadcasts it.`,
    }),
    'LC.5': onMessage('Decided', {
      cite,
      says: 'An undecided process adopts the leader’s decision.',
      then: (c) =>
        isOpen(c) ? [set<VoterState>({ decisions: [c.message.value] }), stop('patience')] : [note('again')],
      narrate: ({ id, fired, message: { body, from } }) =>
        fired.notes.length > 0
          ? `${id} receives ${body.value} from ${from}, but has already decided.`
          : `${id} receives the decision from ${from} and decides ${body.value}.`,
    }),
    'LC.7': onCommand({
      cite,
      says: 'A process may propose late, or resend its value to learn the decision.',
      when: ({ command }) => readRequest(command)?.kind === 'propose',
      then: ({ self, id, command }) => {
        const input = self.input ?? command.split(' ').at(-1)!;
        return [
          set<VoterState>({ input }),
          ...(self.leader === id ? [] : [send(self.leader, { type: 'Value', value: input } as const)]),
        ];
      },
      narrate: ({ id, after }) => `${id} proposes ${after.input}.`,
    }),
    'LC.6': onTimer('patience', {
      cite,
      says: 'On a timeout, resend the value to the same leader, which may already have decided.',
      then: (c) => {
        const all = c.idsOf('process');
        const next = all[(all.indexOf(c.self.leader) + 1) % all.length]!;
        return vote(c, c.isEnabled('LSW-STAY') ? c.self.leader : next);
      },
      narrate: ({ id, before, after }) =>
        after.leader === before.leader
          ? `${id} times out and keeps waiting for ${after.leader}.`
          : after.leader === id
            ? `${id} suspects ${before.leader} and takes over.`
            : `${id} suspects ${before.leader} and follows ${after.leader}.`,
    }),
  },
};

const votersOf = ({ nodes }: World): readonly Voter[] => nodes as readonly Voter[];

const facts = declaredFacts({ process });

function nodeDisplay(node: Voter, world: World): Partial<NodeDisplay> {
  const { up, state } = node;
  const { leads, epoch: number = 0 } = facts.node(node, world);
  const { role: _, mark: __, epoch, ...plain } = viewModel.nodeDisplay(node, world);
  return {
    ...plain,
    ...declaredTally(facts.quorums(node, world)),
    epoch: { word: 'epoch', number, hue: epoch!.hue ?? 0 },
    ...(!up && { role: 'crashed' }),
    ...(up && !leads && state.decisions.length === 0 && { badge: `follows ${state.leader}` }),
    ...(node.timers.patience && !world.held && { timer: 'patience' }),
  };
}

/** The values that each leader has collected, and the outcome. */
const quorumProgress = (world: World): readonly QuorumProgress[] =>
  votersOf(world).flatMap(({ id, up, state }) => {
    if (!up || state.leader !== id) return [];
    const votes = votesOf(id, state, world.setup.cluster.ids);
    const needed = neededOf(world.nodes.length, world.setup.options.need);
    const decided = decisionOf(state);
    return {
      node: id,
      title: `Leader ${id}`,
      tallies: [
        {
          label: 'values',
          needed,
          responses: votes.map(([from, value], i) => ({ from, text: value, decisive: i === 0 })),
        },
      ],
      verdict:
        decided === undefined
          ? `It has ${votes.length} of the ${needed} it needs.`
          : `Decided: ${decided}, the value of ${votes.find(([, value]) => value === decided)?.[0] ?? 'another process'}.`,
      tone: decided === undefined ? 'plain' : valueDisplay(decided, world).tone,
    };
  });

export const leader = defineProtocol({
  id: 'leader',
  title: 'Single-leader consensus',
  epoch: 'epoch',
  cite,
  kinds: { process },
  options: {
    inputs: { ...options.inputs!, value: '10 0 5 7 3', oneOf: ['10 0 5 7 3', '5 5 5 5 5', '10 0 5 ? 3'] },
    need: {
      label: 'Quorum',
      says: 'How many values the leader waits for, including its own. With all, one crash blocks the decision.',
      value: 'majority',
      oneOf: ['majority', 'all'],
      mayStall: ['all'],
    },
  },
  switches: {
    'LSW-STAY': {
      says: 'After a timeout, the next process takes over as leader and starts from scratch.',
      rules: ['LC.6'],
      breaks: ['AGREE'],
    },
    'LSW-DISK': {
      says: 'Decisions are not written to stable storage.',
      rules: ['LC.1', 'LC.3'],
      breaks: ['AGREE'],
    },
    'LSW-LATE': {
      says: 'The leader does not answer late values.',
      rules: ['LC.4'],
      breaks: [],
      stalls:
        'A process that missed the decision sends its value again. If the leader stays silent, that process never decides.',
    },
  },
  keyEvent: decision,
  viewModel: {
    ...viewModel,
    nodeDisplay: (node, world) => nodeDisplay(node as Voter, world),
    messageDisplay: (message, world) => {
      const { from, to, body } = message as typeof message & { readonly body: VoterBody };
      if (body.type === 'Value') return viewModel.messageDisplay(message, world);
      const word = valueDisplay(body.value, world);
      const says = `${from} to ${to}: ${body.value} is decided.`;
      return {
        label: `Decided ${body.value}`,
        glyph: '✓',
        shape: 'success',
        tone: word.tone,
        value: word,
        says,
      };
    },
    fields: (node, world) => [
      ...viewModel.fields(node, world).filter(({ name }) => name !== 'halted'),
      field('leader', (node as Voter).state.leader, false, 'The process that it follows.'),
    ],
    names: { patience: 'leader' },
    received(world) {
      const table = viewModel.received!(world)!;
      // The shared table would describe every decision as manual.
      return { ...table, rows: table.rows.map((row) => (row.result ? { ...row, why: '' } : row)) };
    },
    quorumProgress,
    faultBound: () => undefined,
  },
  history,
  properties,
  sometimes,
  commands: () => ['propose 7'],
  requests: (world) =>
    votersOf(world).flatMap(({ id: node, up }) =>
      up ? [{ kind: 'command', node, command: 'propose 7' } as const] : [],
    ),
  waiting: (world) => votersOf(world).flatMap(({ id, state }) => (state.decisions.length === 0 ? [id] : [])),
  // A process without a value has nothing to send again, so it cannot ask for a decision that it missed.
  mayStall: (world) =>
    votersOf(world).some(({ state }) => state.input === null && state.decisions.length === 0),
  claims: claims.filter(({ pattern }) => !/knows|round/.test(pattern)),
  verbs: [crashAfterReaching],
  ruleGroups: { LC: 'Single-leader consensus' },
  teaching: async () => (await import('./teaching.ts')).leader,
  workload: null,
  scenarios: [
    {
      id: 'three',
      title: 'Three processes, one leader',
      says: 'P1 collects the values. Crash it just after it decides.',
      nodes: { process: 3 },
    },
  ],
  sizes: [{ process: [2, 9] }],
  searchClusters: [{ process: 3 }, { process: 5 }, { process: 4 }],
});
