/** How often each tactic is chosen, for each kind of starting point. */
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
  serveWithoutFaults,
} from './tactics.ts';

type Weights = readonly (readonly [Tactic, number])[];

const drawing = (weights: Weights): ((rng: Rng) => Tactic) => {
  const lots = weights.flatMap(([tactic, weight]) => Array<Tactic>(weight).fill(tactic));
  return (rng) => rng.pick(lots)!;
};

/** For the faults before a progress check. */
export const drawDisturbance = drawing([
  [faultyPrefix, 6],
  [administer, 3],
  [leaveGap, 2],
  [lagBehind, 1],
  [isolate, 1],
]);

const drawAnyOpening = drawing([
  [manyRandomPhases, 5],
  [serveWithoutFaults, 2],
  [administer, 1],
  [testLeader, 4],
  [interrupt, 3],
  [leaveGap, 2],
  [lagBehind, 2],
]);

/** For a fresh run. Only from five replicas on can a leader reach a follower and yet no majority, so they often try that. */
export const drawOpening = (rng: Rng, replicas: number): Tactic =>
  replicas >= 5 && rng.chance(0.35) ? testLeader : drawAnyOpening(rng);

/** For a snapshot whose nodes differ in a rare or fragile way. */
export const drawStateTactic = drawing([
  [isolate, 9],
  [fewRandomPhases, 9],
  [lagBehind, 1],
  [deliverLate, 1],
  [deliverOldMessages, 3],
  [relyOnLastActor, 4],
  [testLeader, 1],
]);

/** For a snapshot whose last step was rare. */
export const drawStepTactic = drawing([
  [crash, 6],
  [deliverLate, 4],
  [race, 3],
  [fewRandomPhases, 4],
  [isolate, 3],
  [lagBehind, 2],
  [deliverOldMessages, 3],
  [testLeader, 3],
  [leaveGap, 1],
  [relyOnLastActor, 3],
]);

/** For a snapshot whose last step sent a rare type of message. */
export const drawMessageTactic = drawing([
  [deliverLate, 3],
  [race, 1],
]);
