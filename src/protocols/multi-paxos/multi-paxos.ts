/** Multi-Paxos, after “Paxos Made Simple” (2001), §3, and “Paxos for System Builders” (2008). */
import { nextWrite } from '../../engine/workload.ts';
import { clientOf } from '../kit/client-kinds.ts';
import { waiting } from '../kit/client.ts';
import { entriesOf } from '../kit/decided.ts';
import { clientRetry, electionTimes, heartbeat } from '../kit/options.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { leaderRequests } from '../kit/leader-phrases.ts';
import { history, type PaxosHistory } from './history.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { server } from './server.ts';
import { switches } from './switches.ts';
import { claims, verbs } from './vocabulary.ts';
import { pseudocode } from './pseudocode.ts';
import { chosenLog, isRefusal, keyEvent, quorumIn, serverFacts } from './facts.ts';
import type { Sometimes } from '../../engine/property.ts';

/** Coverage goals for Multi-Paxos. */
const sometimes: Readonly<Record<string, Sometimes<PaxosHistory>>> = {
  LED: { says: 'a leader wins phase 1', test: (_, { leaderships }) => leaderships.length > 0 },
  LED2: { says: 'two leaders win phase 1', test: (_, { leaderships }) => leaderships.length > 1 },
  EXECUTED: {
    says: 'a chosen command is executed',
    test: (_, { executed }) => executed.length > 0,
  },
};

export const multiPaxos = defineProtocol({
  id: 'multi-paxos',
  title: 'Multi-Paxos',
  epoch: 'ballot',
  cite: 'Lamport 2001',
  kinds: {
    server: { ...server, ...serverFacts },
    client: clientOf('Kirsch & Amir 2008, Paxos for System Builders: clients'),
  },
  options: {
    ...electionTimes(
      'The minimum election timeout in simulated ms. It doubles after a failed election.',
      'The maximum election timeout in simulated ms. It doubles after a failed election.',
    ),
    heartbeat,
    resend: {
      label: 'Retransmission timeout',
      says: 'Simulated ms before a leader resends an unanswered request.',
      value: 100,
      min: 10,
      max: 2000,
    },
    clientRetry,
    batch: {
      label: 'Slots per message',
      says: 'The maximum number of slots in one Decided message.',
      value: 64,
      min: 1,
      max: 1000,
    },
    learn: {
      label: 'Learning',
      says: 'Accepted goes to the leader only, or to all servers, which learn sooner at the cost of more messages.',
      value: 'leader',
      oneOf: ['leader', 'all'],
    },
    gaps: {
      label: 'Gaps',
      says: 'A new leader fills a gap with a NOOP, uses a queued command if it has one, or waits for a command (Kirsch and Amir).',
      value: 'noop',
      oneOf: ['noop', 'next command', 'wait'],
    },
    phase1: {
      label: 'Phase 1',
      says: 'Run phase 1 once for all slots, or once per slot for comparison.',
      value: 'once',
      oneOf: ['once', 'every slot'],
    },
    window: {
      label: 'Window α',
      says: 'How many slots a leader may run ahead of the chosen prefix; 0 means no limit.',
      value: 0,
      min: 0,
      max: 1000,
    },
  },
  network: { latencyMin: 10, latencyMax: 24, loss: 0, duplication: 0 },
  switches,
  history,
  properties,
  auxiliary: ['P2c', 'X4', 'X5', 'X9'],
  sometimes,
  keyEvent,
  isRefusal,
  viewModel,
  requests: leaderRequests,
  waiting,
  claims,
  verbs,
  pseudocode,
  ruleGroups: {
    LE: 'Leader election',
    MP: 'Leader',
    AC: 'Acceptor',
    LR: 'Learner',
    SM: 'State machine',
    CL: 'Clients',
  },
  teaching: async () => (await import('./teaching.ts')).teaching,
  importLemmas: () => import('./lemmas/all.ts'),
  workload: { next: nextWrite, awaitsLeader: true },
  commitment: { log: entriesOf(chosenLog), bySlot: true },
  quorum: (world, { kind }) => (kind === 'server' ? quorumIn(world) : undefined),
  scenarios,
  sizes: [{ server: [1, 9], client: [0, 9] }],
  // Without clients, any number of commands can be outstanding, so slots can be chosen out of order.
  searchClusters: [{ server: 3, client: 1 }, { server: 3 }, { server: 5, client: 2 }],
  rareClusters: [{ server: 2, client: 1 }, { server: 7 }],
});
