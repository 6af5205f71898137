/** Single-decree Paxos, as in “Paxos Made Simple” (Lamport 2001). */
import { firstRunning } from '../kit/main-timer.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { acceptor, learner, proposer } from './kinds.ts';
import { history, type PaxosHistory, withKnowledge, withReports } from './history.ts';
import { withViolations } from './violations.ts';
import { options } from './options.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { server } from './server.ts';
import { switches } from './switches.ts';
import { claims, requests, verbs, waiting } from './vocabulary.ts';
import { pseudocode } from './pseudocode.ts';
import {
  acceptorFacts,
  isRefusal,
  keyEvent,
  learnerFacts,
  proposerFacts,
  quorum,
  serverFacts,
} from './facts.ts';
import { workload } from './workload.ts';
import type { Sometimes } from '../../engine/property.ts';

/** Coverage goals for Paxos. */
const sometimes: Readonly<Record<string, Sometimes<PaxosHistory>>> = {
  CHOSEN: { says: 'a value is chosen', test: (_, { chosen }) => chosen.length > 0 },
  TWO: { says: 'two ballots are started', test: (_, { ballots }) => (ballots?.lower ?? null) !== null },
  AGAIN: {
    says: 'a value is chosen in two ballots',
    test: (_, { chosen }) => new Set(chosen.map(({ n }) => n)).size > 1,
  },
};

export const paxos = defineProtocol({
  id: 'paxos',
  title: 'Paxos',
  epoch: 'ballot',
  cite: 'Lamport 2001',
  kinds: {
    proposer: { ...proposer, ...proposerFacts },
    acceptor: { ...acceptor, ...acceptorFacts },
    learner: { ...learner, ...learnerFacts },
    server: { ...server, ...serverFacts },
  },
  options,
  network: { latencyMin: 16, latencyMax: 19, loss: 0, duplication: 0 },
  switches,
  symmetric: () => ['acceptor'],
  history: {
    ...history,
    forViews: (past: PaxosHistory, event) =>
      withKnowledge(withViolations(withReports(past, event), event), event),
  },
  properties,
  auxiliary: ['P1a', 'P2', 'P2a', 'P2b', 'P2c', 'X4', 'X5', 'X6', 'X7', 'Q'],
  sometimes,
  keyEvent,
  isRefusal,
  viewModel,
  requests,
  waiting,
  quorum,
  mainTimer: firstRunning('backoff', 'patience', 'suspect'),
  claims,
  verbs,
  pseudocode,
  ruleGroups: {
    PR: 'Proposers',
    AC: 'Acceptors',
    LR: 'Learners',
    LD: 'Leader election',
    FX: 'Fast ballots',
  },
  teaching: async () => (await import('./teaching.ts')).teaching,
  importLemmas: () => import('./lemmas/all.ts'),
  stateModel: async () => (await import('./states/model.ts')).paxosStates,
  workload,
  scenarios,
  sizes: [{ proposer: [1, 9], acceptor: [1, 9], learner: [0, 9] }, { server: [1, 9] }],
  searchClusters: [
    { proposer: 2, acceptor: 3, learner: 1 },
    { server: 3 },
    { proposer: 3, acceptor: 3, learner: 2 },
    { proposer: 2, acceptor: 4, learner: 1 },
    { server: 5 },
  ],
  rareClusters: [{ server: 2 }],
});
