/** How often each tactic is chosen, for each kind of starting point. `npm run bench -- tactics` measures what each adds. */
import type { Rng } from '../rng.ts';
import {
  administer,
  crash,
  faultyPrefix,
  interrupt,
  isolate,
  lagBehind,
  race,
  relyOnLastActor,
  deliverLate,
  deliverOldMessages,
  manyRandomPhases,
  leaveGap,
  type Tactic,
  testLeader,
  fewRandomPhases,
} from './tactics.ts';

/**
 * A fresh run; a snapshot whose nodes differ in a rare or fragile way, whose last step was rare or sent a rare type of
 * message; or the faults before a progress check.
 */
export type Occasion = 'fresh' | 'states' | 'steps' | 'sent' | 'progress';

export type TacticWeights = readonly (readonly [Tactic, Partial<Record<Occasion, number>>])[];

/** Phases without a plan, against which the tactics are measured. */
export const UNDIRECTED: TacticWeights = [
  [manyRandomPhases, { fresh: 5 }],
  [fewRandomPhases, { states: 9, steps: 4 }],
  [faultyPrefix, { progress: 6 }],
];

export const DIRECTED: TacticWeights = [
  [administer, { fresh: 1, progress: 3 }],
  [testLeader, { fresh: 5, states: 1, steps: 3 }],
  [interrupt, { fresh: 3 }],
  [leaveGap, { fresh: 2, steps: 1, progress: 2 }],
  [lagBehind, { fresh: 2, states: 1, steps: 2, progress: 1 }],
  [isolate, { states: 9, steps: 3, progress: 1 }],
  [deliverLate, { states: 1, steps: 4, sent: 3 }],
  [deliverOldMessages, { states: 3, steps: 3 }],
  [relyOnLastActor, { states: 4, steps: 3 }],
  [crash, { steps: 6 }],
  [race, { steps: 3, sent: 1 }],
];

const ALL = [...UNDIRECTED, ...DIRECTED];

export const drawTactic = (occasion: Occasion, rng: Rng, weights: TacticWeights = ALL): Tactic =>
  rng.pick(weights.flatMap(([tactic, of]) => Array<Tactic>(of[occasion] ?? 0).fill(tactic))) ??
  fewRandomPhases;
