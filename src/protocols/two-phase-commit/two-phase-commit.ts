/** Two-phase commit: a transaction commits only if every participant votes yes. */
import { defineProtocol } from '../kit/protocol.ts';
import { coordinator, participant } from './kinds.ts';
import { history } from './history.ts';
import { options } from './options.ts';
import type { CoordinatorState } from './state.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { sometimes } from './sometimes.ts';
import { switches } from './switches.ts';
import { claims, commands, requests, verbs, waiting } from './vocabulary.ts';
import { pseudocode } from './pseudocode.ts';
import { coordinatorFacts, isRefusal, keyEvent, participantFacts } from './facts.ts';

export const twoPhaseCommit = defineProtocol({
  id: 'two-phase-commit',
  title: 'Two-phase commit',
  epoch: 'transaction',
  cite: 'Gray 1978; Bernstein, Hadzilacos and Goodman 1987, chapter 7',
  kinds: {
    coordinator: { ...coordinator, ...coordinatorFacts },
    participant: { ...participant, ...participantFacts },
  },
  options,
  network: { latencyMin: 20, latencyMax: 40, loss: 0, duplication: 0 },
  switches,
  symmetric: () => ['participant'],
  history,
  properties,
  sometimes,
  keyEvent,
  isRefusal,
  viewModel,
  requests,
  waiting,
  commands,
  claims,
  verbs,
  pseudocode,
  ruleGroups: { TC: 'Coordinator', TP: 'Participants' },
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: {
    allows: (command, { state, timers }) =>
      command === 'begin' && !(state as CoordinatorState).began && !('start' in timers),
  },
  scenarios,
  sizes: [{ coordinator: [1, 1], participant: [2, 7] }],
  searchClusters: [
    { coordinator: 1, participant: 3 },
    { coordinator: 1, participant: 2 },
    { coordinator: 1, participant: 5 },
    { coordinator: 1, participant: 4 },
  ],
});
