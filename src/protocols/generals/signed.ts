/** The Byzantine generals with signed messages: SM(m) of “The Byzantine Generals Problem” (Lamport, Shostak, Pease 1982). */
import { defineProtocol } from '../kit/protocol.ts';
import { remainingFaultBudget } from './bound.ts';
import { commands, faultsFor, requests, signedForgeries } from './faults.ts';
import { history } from './history.ts';
import { signedCommander, signedLieutenant } from './kinds.ts';
import { options } from './options.ts';
import { synchronousNetwork } from './round.ts';
import { signedAdversary } from './signed-adversary.ts';
import { signedProperties } from './signed-properties.ts';
import { pseudocode } from './signed-pseudocode.ts';
import { signedScenarios } from './signed-scenarios.ts';
import { signedViewModel } from './signed-view-model.ts';
import { signedClaims, signedVerbs } from './signed-vocabulary.ts';
import { sometimes } from './sometimes.ts';
import { generalFacts, keyEvent } from './facts.ts';
import { signedRounds } from './signed-received-table.ts';
import type { RuleSwitch } from '../../engine/protocol.ts';

/** Switches that disable parts of SM(m). */
const signedSwitches: Readonly<Record<string, RuleSwitch>> = {
  'SSW-SEALS': {
    says: 'Lieutenants do not verify signatures.',
    rules: ['SM.2'],
    breaks: ['IC2', 'NOFORGE', 'SM-ONLY'],
  },
  'SSW-RELAY': {
    says: 'Lieutenants do not relay orders, as in SM(0).',
    rules: ['SM.6'],
    breaks: ['IC1', 'SM-SAME'],
  },
  'SSW-DEADLINE': {
    says: 'Lieutenants accept orders after their deadline.',
    rules: ['SM.3'],
    breaks: ['IC1', 'SM-SAME'],
  },
  'SSW-CHOICE': {
    says: 'Each lieutenant obeys the first order that it received.',
    rules: ['SM.8'],
    breaks: ['IC1'],
  },
};

const { m, order } = options;

const facts = generalFacts(signedRounds);

export const signed = defineProtocol({
  id: 'signed',
  title: 'Signed generals',
  epoch: 'round',
  cite: 'Lamport, Shostak and Pease 1982',
  kinds: { commander: { ...signedCommander, ...facts }, lieutenant: { ...signedLieutenant, ...facts } },
  options: { m: m!, order: order! },
  network: synchronousNetwork,
  switches: signedSwitches,
  history,
  properties: signedProperties,
  sometimes,
  keyEvent,
  viewModel: signedViewModel,
  requests,
  commands,
  claims: signedClaims,
  verbs: signedVerbs,
  pseudocode,
  ruleGroups: { SM: 'Signed messages' },
  teaching: async () => (await import('./teaching.ts')).signed,
  workload: null,
  scenarios: signedScenarios,
  adversary: signedAdversary,
  inRounds: true,
  faults: faultsFor({ leeway: (world) => remainingFaultBudget(world, true), forgeries: signedForgeries }),
  sizes: [{ commander: [1, 1], lieutenant: [2, 9] }],
  searchClusters: [
    { commander: 1, lieutenant: 3 },
    { commander: 1, lieutenant: 2 },
    { commander: 1, lieutenant: 5 },
    { commander: 1, lieutenant: 4 },
  ],
});
