/** Two-phase commit: a transaction commits only if every participant votes yes. */
import { defineProtocol } from '../kit/protocol.ts';
import { coordinator, participant } from './kinds.ts';
import { type CommitHistory, history } from './history.ts';
import { options } from './options.ts';
import type { CoordinatorState, ParticipantState } from './state.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { switches } from './switches.ts';
import { claims, commands, requests, verbs, waiting } from './vocabulary.ts';
import { pseudocode } from './pseudocode.ts';
import { coordinatorFacts, isRefusal, keyEvent, participantFacts } from './facts.ts';
import type { Sometimes } from '../../engine/property.ts';

/** Coverage goals for two-phase commit. */
const sometimes: Readonly<Record<string, Sometimes<CommitHistory>>> = {
  COMMIT: {
    says: 'a node commits',
    test: (_, { decided }) => decided.some(({ outcome }) => outcome === 'commit'),
  },
  ABORT: {
    says: 'a node aborts',
    test: (_, { decided }) => decided.some(({ outcome }) => outcome === 'abort'),
  },
  BLOCKED: {
    says: 'a participant is in doubt while the coordinator is down',
    test: ({ nodes }) =>
      nodes.some(({ kind, up }) => kind === 'coordinator' && !up) &&
      nodes.some(({ kind, up, state }) => {
        const { vote, decision } = state as ParticipantState;
        return kind === 'participant' && up && vote === 'yes' && decision === null;
      }),
  },
};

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
