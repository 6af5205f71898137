/** Derives the state of the adversary game from the current branch. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Branch } from '../../../simulator/timeline/timeline.ts';
import { type Goal, isReached } from './goal.ts';

/** The state of a game at one moment. */
export interface Game {
  /** The moment before the first move, after the scenario and any rule switches. */
  readonly base: number;
  /** Moves made since `base`. */
  readonly steps: number;
  /** The first moment at which the goal was reached; undefined if it has not been yet. */
  readonly won: number | undefined;
}

/** The moment before the first move, on a branch whose scenario ends at `start`. */
export function baseOf({ moments }: Branch, start: number): number {
  let base = start;
  while (moments[base + 1]?.by === 'user' && moments[base + 1]?.action?.kind === 'switch') base += 1;
  return base;
}

/** The state of the game at moment `index`. */
export function gameAt(protocol: Protocol, branch: Branch, start: number, index: number, goal: Goal): Game {
  const base = baseOf(branch, start);
  const isWon = (at: number): boolean => isReached(protocol, goal, branch.moments[at]!);
  // A reachability goal may hold only briefly, so find the first moment at which it held.
  let won: number | undefined;
  for (let at = base + 1; at <= index && won === undefined; at++) if (isWon(at)) won = at;
  return { base, steps: Math.max(0, (won ?? index) - base), won };
}
