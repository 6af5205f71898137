/** STS-124: four healthy computers diverged because a cracked diode made them read one signal differently. */
import { firstRunning } from '../kit/main-timer.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { computer, mdm } from './kinds.ts';
import { history } from './history.ts';
import { options } from './options.ts';
import { viewModel } from './view-model.ts';
import { properties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { switches } from './switches.ts';
import { claims, faults, requests, verbs } from './vocabulary.ts';
import { boxFacts, computerFacts, keyEvent } from './facts.ts';
import type { Sometimes } from '../../engine/property.ts';
import type { World } from '../../engine/world.ts';
import type { ComputerState } from './state.ts';

const computers = ({ nodes }: World): readonly ComputerState[] =>
  nodes.filter(({ kind }) => kind === 'computer').map(({ state }) => state as ComputerState);

/** Coverage goals for the Shuttle model. */
const sometimes: Readonly<Record<string, Sometimes>> = {
  COMPUTED: {
    says: 'a computer has computed something',
    test: (world) => computers(world).some(({ state }) => state !== ''),
  },
  OUT: {
    says: 'a computer is voted out',
    test: (world) => computers(world).some(({ votedOut }) => votedOut.length > 0),
  },
};

export const shuttle = defineProtocol({
  id: 'shuttle',
  title: 'Space Shuttle computers',
  epoch: 'group',
  cite: 'NASA DASHlink, System Agreement Failures',
  kinds: { box: { ...mdm, ...boxFacts }, computer: { ...computer, ...computerFacts } },
  options,
  network: { latencyMin: 12, latencyMax: 18, loss: 0, duplication: 0 },
  switches,
  history,
  properties,
  sometimes,
  keyEvent,
  viewModel,
  requests,
  claims,
  verbs,
  ruleGroups: { BX: 'MDM', IN: 'Agreeing on inputs', RM: 'Redundancy management' },
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: null,
  mainTimer: firstRunning('exchange', 'compare'),
  scenarios,
  inRounds: true,
  faults,
  sizes: [{ box: [1, 1], computer: [2, 9] }],
  searchClusters: [
    { box: 1, computer: 4 },
    { box: 1, computer: 3 },
    { box: 1, computer: 5 },
  ],
});
