/** How often each tactic is chosen, for each kind of starting point. */
import type { Rng } from './rng.ts';
import {
  administer,
  crash,
  disturb,
  interrupt,
  isolate,
  lag,
  race,
  rely,
  replay,
  resurface,
  roam,
  skip,
  type Tactic,
  testLeader,
  wander,
  work,
} from './tactics.ts';

type Weights = readonly (readonly [Tactic, number])[];

const drawing = (weights: Weights): ((rng: Rng) => Tactic) => {
  const lots = weights.flatMap(([tactic, weight]) => Array<Tactic>(weight).fill(tactic));
  return (rng) => rng.pick(lots)!;
};

/** For the faults before a progress check. */
export const drawDisturbance = drawing([
  [disturb, 6],
  [administer, 3],
  [skip, 2],
  [lag, 1],
  [isolate, 1],
]);

const drawAnyOpening = drawing([
  [roam, 5],
  [work, 2],
  [administer, 1],
  [testLeader, 4],
  [interrupt, 3],
  [skip, 2],
  [lag, 2],
]);

/** For a fresh run. Only from five replicas on can a leader reach a follower and yet no majority, so they often try that. */
export const drawOpening = (rng: Rng, replicas: number): Tactic =>
  replicas >= 5 && rng.chance(0.35) ? testLeader : drawAnyOpening(rng);

/** For a snapshot whose nodes differ in a rare or fragile way. */
export const drawStateTactic = drawing([
  [isolate, 9],
  [wander, 9],
  [lag, 1],
  [replay, 1],
  [resurface, 3],
  [rely, 4],
  [testLeader, 1],
]);

/** For a snapshot whose last step was rare. */
export const drawStepTactic = drawing([
  [crash, 6],
  [replay, 4],
  [race, 3],
  [wander, 4],
  [isolate, 3],
  [lag, 2],
  [resurface, 3],
  [testLeader, 3],
  [skip, 1],
  [rely, 3],
]);

/** For a snapshot whose last step sent a rare type of message. */
export const drawMessageTactic = drawing([
  [replay, 3],
  [race, 1],
]);
