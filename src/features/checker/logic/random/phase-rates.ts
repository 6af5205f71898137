/** How often each fault occurs in the phases of a random run. */
import type { Rng } from '../rng.ts';

/** Probabilities per phase. Each run draws its own, often zero, because one kind of fault can mask another. */
export interface PhaseRates {
  readonly regroup: number;
  readonly crash: number;
  readonly request: number;
  readonly admin: number;
  /** Messages held back by earlier phases are delivered too. */
  readonly stale: number;
  /** From some message type on, only part of the group receives anything. */
  readonly interrupt: number;
  /** Some message types reach nobody, which may include the replies to clients. */
  readonly withhold: number;
  /** A message arrives twice in a row wherever that makes a difference. */
  readonly repeat: number;
  /** Requests concern few keys, so that they overwrite each other. */
  readonly keyContention: number;
  /** Per message, and higher for rare types: the receiver crashes and restarts right after it, or a copy stays in flight. */
  readonly restartOrCopy: number;
  readonly duplicate: number;
  /** Per message, and higher for rare types. */
  readonly delay: number;
  /** A Byzantine node constructs a message. */
  readonly forge: number;
  /** Higher for rare types: Byzantine nodes change their messages of one type. */
  readonly mutate: number;
  /** They do so by constructing another message in its place, and not by changing a field. */
  readonly substitutes: boolean;
  /** A seed that keeps their changes consistent throughout the run. */
  readonly changeSeed: number;
}

export const drawRates = (rng: Rng): PhaseRates => ({
  regroup: rng.pick([0.3, 0.6, 0.9])!,
  crash: rng.pick([0, 0, 0.1, 0.4])!,
  request: rng.pick([0.02, 0.25, 0.6])!,
  admin: rng.pick([0, 0, 0.4, 0.9])!,
  stale: rng.pick([0.05, 0.2, 0.6])!,
  interrupt: rng.pick([0.2, 0.5, 0.8])!,
  withhold: rng.pick([0, 0, 0.3])!,
  repeat: rng.pick([0, 1, 1])!,
  keyContention: rng.pick([0, 1])!,
  restartOrCopy: rng.pick([0, 0, 0, 0.04])!,
  duplicate: rng.pick([0, 0, 0.1])!,
  delay: rng.pick([0, 0, 0, 0.15])!,
  forge: rng.pick([0, 0.2, 0.6])!,
  mutate: rng.pick([0, 0.3, 0.6, 1])!,
  substitutes: rng.chance(0.5),
  changeSeed: rng.below(2 ** 31),
});

/** Rates for a stable group that is left to make progress. Only its Byzantine members misbehave. */
export const drawCalmRates = (rng: Rng): PhaseRates => ({
  ...drawRates(rng),
  regroup: 0,
  crash: 0,
  stale: rng.pick([0, 0, 0, 0.6])!,
  interrupt: 0,
  withhold: 0,
  restartOrCopy: rng.pick([0, 0, 0, 0, 0, 0.02])!,
  duplicate: 0,
  delay: 0,
});
