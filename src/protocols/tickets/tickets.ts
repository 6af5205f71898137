/**
 * State machine replication with ticket machines that sell the same seats. One is the sequencer, and all
 * execute requests in its order.
 */
import { set } from '../../engine/effect.ts';
import type { Kind } from '../../engine/rule.ts';
import { firstUnused, hasHadNone } from '../../engine/workload.ts';
import { type Node, type NodeId, nodesOf, type World } from '../../engine/world.ts';
import { quorumClientOf } from '../kit/client-kinds.ts';
import { type ClientState, waiting } from '../kit/client.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { clientRetry } from '../kit/options.ts';
import { messagesSent, verb } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { clientClaims, machineClaim } from '../kit/replicas.ts';
import { withText } from '../kit/rule-text.ts';
import { type ServiceHistory, serviceHistory, serviceProperties } from '../kit/service.ts';
import { cite, machineRules } from './machine.ts';
import { seatsOf, type TicketBody, type TicketState } from './state.ts';
import { machineText } from './text/machine.ts';
import { viewModel } from './view-model.ts';
import { customerFacts, isRefusal, keyEvent, machineFacts } from './facts.ts';

const machine: Kind<TicketState, TicketBody> = {
  letter: 'M',
  initial: () => ({
    machine: { 10: 'Ida', 11: 'Tom', 13: 'Eve', 14: 'Max', price: '5' },
    sessions: {},
    tasks: [],
    executed: 0,
    repliesOwed: {},
  }),
  durable: () => ['machine', 'sessions', 'tasks', 'executed', 'repliesOwed'],
  timers: () => ({}),
  given(text, node) {
    const pairs = text.split(',').map((line) => line.trim().split(/\s+/) as [name: string, value: string]);
    if (pairs.some(({ length }) => length !== 2))
      throw new Error('write the state as pairs, such as: 12 Ana, price 7');
    const { machine: book, ...rest } = node.state;
    return { state: { ...rest, machine: { ...book, ...Object.fromEntries<string>(pairs) } } };
  },
  rules: withText(machineRules, machineText),
};

const PEOPLE = ['Ana', 'Ben', 'Cleo', 'Dan'] as const;
const SAMPLE_VALUES = ['12', 'price+1', 'price*2', '12', 'dice'] as const;

const clientsOf = (world: World) => nodesOf(world, 'client') as readonly Node<ClientState>[];

const person = quorumClientOf(`${cite} §3`, (c) =>
  Math.min(Number(c.options.believe), c.idsOf('server').length),
);
const acceptResult = {
  ...person.rules['CL.2']!,
  says: 'A client accepts a result once it has the required number of matching replies.',
};

/** A menu cannot name a recipient, so a command may end with one: `12 at M2`. */
const queueForMachine: (typeof person.rules)[string] = {
  ...person.rules['CL.0']!,
  then(c) {
    const machineNamed = c.idsOf('server').find((id) => c.command.endsWith(` at ${id}`));
    const command = machineNamed ? c.command.slice(0, c.command.lastIndexOf(' at ')) : c.command;
    return [
      set<ClientState>({ queue: [...c.self.queue, { command, to: machineNamed ?? c.commandTo ?? null }] }),
    ];
  },
};

const { AGREE, RESULT, ONCE, TOLD } = serviceProperties(cite);

export const tickets = defineProtocol({
  id: 'tickets',
  title: 'Ticket machines',
  cite: 'Schneider 1990: state machine replication',
  kinds: {
    server: { ...machine, ...machineFacts },
    client: {
      ...person,
      ...customerFacts,
      names: PEOPLE,
      rules: { ...person.rules, 'CL.0': queueForMachine, 'CL.2': acceptResult },
    },
  },
  options: {
    believe: {
      label: 'Matching replies',
      says: 'How many a client needs: one more than the number of machines that may give a wrong result.',
      value: 1,
      min: 1,
      max: 3,
    },
    clientRetry,
  },
  switches: {
    'KSW-TELL': {
      says: 'The machines do not communicate.',
      rules: ['T.2', 'T.3'],
      breaks: ['SEAT', 'AGREE', 'RESULT', 'TOLD'],
    },
    'KSW-ORDER': {
      says: 'Each machine executes commands in the order in which they arrive.',
      rules: ['T.2', 'T.3', 'T.5'],
      breaks: ['SEAT', 'AGREE', 'RESULT', 'TOLD'],
    },
    'KSW-ALL': {
      says: 'A machine skips the commands that it has missed.',
      rules: ['T.5'],
      breaks: ['AGREE', 'RESULT', 'SEAT', 'TOLD'],
    },
    'KSW-DICE': {
      says: 'Each machine draws its own random numbers.',
      rules: ['T.2', 'T.4'],
      breaks: ['RESULT'],
    },
  },
  history: serviceHistory,
  properties: {
    SEAT: propertyOf<ServiceHistory>(
      'SEAT',
      { name: 'One seat, one person', cite, says: 'No two clients get a ticket for the same seat.' },
      (event) => {
        const { is } = changedNode(event) ?? {};
        if (is?.kind !== 'client') return undefined;
        const own = seatsOf(is as Node<ClientState>);
        for (const other of clientsOf(event.after)) {
          const seat = other.id === is.id ? undefined : seatsOf(other).find((one) => own.includes(one));
          if (seat !== undefined)
            return { says: `${other.id} and ${is.id} both have seat ${seat}.`, nodes: [other.id, is.id] };
        }
        return undefined;
      },
    ),
    RESULT: RESULT!,
    AGREE: { ...AGREE!, name: 'Same order' },
    ONCE: ONCE!,
    TOLD: TOLD!,
  },
  keyEvent,
  isRefusal,
  viewModel,
  claims: [machineClaim, ...clientClaims, messagesSent],
  verbs: [
    verb<{ node: NodeId; node2: NodeId; text: string }>(
      '{node} asks {node} for {text}',
      'A client sends a machine a command: a seat number, price+1, price*2, price=7, or dice for a random price.',
      (driver, { node, node2, text }) =>
        driver.perform({ kind: 'command', node, command: text.trim(), to: node2 }),
    ),
  ],
  requests: (world) =>
    clientsOf(world).flatMap(({ id: node, up, state: { queue, nextSeq } }, i) =>
      up && queue.length === 0
        ? [{ kind: 'command', node, command: SAMPLE_VALUES[(nextSeq + i) % SAMPLE_VALUES.length]! } as const]
        : [],
    ),
  commands: (world, id) =>
    world.setup.cluster.byKind.get('client')?.includes(id)
      ? [...nodesOf(world as World, 'server').map((one) => `12 at ${one.id}`), 'price+1']
      : [],
  waiting,
  ruleGroups: { T: 'Ticket machines', CL: 'Clients' },
  sizes: [{ server: [1, 5], client: [1, PEOPLE.length] }],
  searchClusters: [
    { server: 3, client: 2 },
    { server: 2, client: 2 },
    { server: 3, client: 3 },
  ],
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: {
    // Seats 10, 11, 13 and 14 are sold, and seat 12 is left for the user's experiments.
    next: (issued) => firstUnused(issued, (n) => String(15 + n)),
    // The theater has room for only a few more seats.
    allows: (_, { id }, issued) => hasHadNone(id, issued),
  },
  scenarios: [
    {
      id: 'two',
      title: 'Two machines, one seat',
      says: 'Seat 12 is the last one. Select Ana or Ben to request it.',
      nodes: { server: 2, client: 2 },
    },
    {
      id: 'three',
      title: 'Three machines with voting',
      says: 'Clients wait for two matching replies. Crash M2 or M3, and request a seat.',
      nodes: { server: 3, client: 2 },
      options: { believe: 2 },
    },
  ],
});
