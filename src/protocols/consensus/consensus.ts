/** The consensus problem, with a manual mode and the FloodSet algorithm. */
import { defineProtocol } from '../kit/protocol.ts';
import { history } from './history.ts';
import { options } from './options.ts';
import { phaseOf, viewModel } from './view-model.ts';
import { process } from './process.ts';
import { properties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { switches } from './switches.ts';
import { claims, commands, faults, requests, verbs } from './vocabulary.ts';
import { sometimes } from './sometimes.ts';
import { processFacts } from './facts.ts';

export const consensus = defineProtocol({
  id: 'consensus',
  title: 'Consensus',
  epoch: 'round',
  cite: 'Lynch 1996',
  kinds: { process: { ...process, ...processFacts } },
  options,
  network: { latencyMin: 20, latencyMax: 40, loss: 0, duplication: 0 },
  switches,
  history,
  properties,
  sometimes,
  viewModel: { ...viewModel, phaseOf },
  requests,
  commands,
  claims,
  verbs,
  ruleGroups: { CP: 'Manual commands', FL: 'FloodSet' },
  teaching: async () => (await import('./teaching.ts')).consensus,
  workload: { allows: (command) => command === 'send' },
  scenarios,
  inRounds: true,
  faults,
  sizes: [{ process: [2, 9] }],
  searchClusters: [{ process: 3 }, { process: 5 }, { process: 4 }, { process: 7 }],
});
