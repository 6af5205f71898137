/** The Byzantine generals with oral messages: OM(m) of “The Byzantine Generals Problem” (Lamport, Shostak, Pease 1982). */
// Imported first: when tools load all protocols concurrently, one module loader can return a shared module
// before it is initialized.
import { defineProtocol } from '../kit/protocol.ts';
import { adversary } from './adversary.ts';
import { remainingFaultBudget } from './bound.ts';
import { commands, faultsFor, oralForgeries, requests } from './faults.ts';
import { history } from './history.ts';
import { commander, lieutenant } from './kinds.ts';
import { options } from './options.ts';
import { properties } from './properties.ts';
import { pseudocode } from './pseudocode.ts';
import { synchronousNetwork } from './round.ts';
import { scenarios } from './scenarios.ts';
import { sometimes } from './sometimes.ts';
import { switches } from './switches.ts';
import { viewModel } from './view-model.ts';
import { claims, verbs } from './vocabulary.ts';
import { generalFacts, keyEvent } from './facts.ts';
import { depthIn } from './paths.ts';

const facts = generalFacts((settings) => depthIn(settings) + 1);

export const generals = defineProtocol({
  id: 'generals',
  title: 'Byzantine generals',
  epoch: 'round',
  cite: 'Lamport, Shostak and Pease 1982',
  kinds: { commander: { ...commander, ...facts }, lieutenant: { ...lieutenant, ...facts } },
  options,
  network: synchronousNetwork,
  switches,
  history,
  properties,
  sometimes,
  keyEvent,
  viewModel,
  requests,
  commands,
  claims,
  verbs,
  pseudocode,
  ruleGroups: { OM: 'Oral messages' },
  teaching: async () => (await import('./teaching.ts')).generals,
  searchGuides: async () => (await import('./search-guides.ts')).guides,
  workload: null,
  scenarios,
  adversary,
  inRounds: true,
  faults: faultsFor({ leeway: (world) => remainingFaultBudget(world, false), forgeries: oralForgeries }),
  sizes: [{ commander: [1, 1], lieutenant: [2, 9] }],
  searchClusters: [
    { commander: 1, lieutenant: 3 },
    { commander: 1, lieutenant: 4 },
    { commander: 1, lieutenant: 6 },
    { commander: 1, lieutenant: 2 },
    { commander: 1, lieutenant: 5 },
  ],
});
