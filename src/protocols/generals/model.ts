/**
 * OM(m) as the paper's recursion, without messages or clocks. The attack search runs it, and tests use it as
 * an oracle for the rules.
 */
import type { NodeId } from '../../engine/world.ts';
import type { Path } from './paths.ts';
import { majorityOf, orDefault } from './orders.ts';

/** The decision function. The first vote is the lieutenant's own. */
export type Choice = (votes: readonly string[]) => string;

const strictMajority: Choice = (votes) => orDefault(majorityOf(votes));

/** The value that a traitor sends instead of `honest`; undefined for silence. */
export type Traitor = (path: Path, to: NodeId, honest: string) => string | undefined;

/** An instance of OM(d) and its subinstances. */
export interface Instance {
  /** Ends with this instance's commander. */
  readonly path: Path;
  readonly speaker: NodeId;
  readonly players: readonly NodeId[];
  /** One subinstance per player, with that player as commander; none if d is 0. */
  readonly subinstances: readonly Instance[];
}

/** Builds the instance tree. It depends only on the generals and the depth, so a search builds it once. */
export function instanceTree(commander: NodeId, lieutenants: readonly NodeId[], depth: number): Instance {
  const instance = (d: number, path: Path, speaker: NodeId, players: readonly NodeId[]): Instance => ({
    path,
    speaker,
    players,
    subinstances:
      d === 0
        ? []
        : players.map((j) =>
            instance(
              d - 1,
              `${path}.${j}`,
              j,
              players.filter((i) => i !== j),
            ),
          ),
  });
  return instance(depth, commander, commander, lieutenants);
}

/** A lieutenant's result and the votes behind it, its direct value first. */
export interface Outcome {
  readonly word: string;
  readonly votes: readonly string[];
}

/** Runs an instance whose commander has `value`. Returns every player's outcome, including traitors'. */
export function play(
  { path, speaker, players, subinstances }: Instance,
  value: string,
  liars: Readonly<Record<NodeId, Traitor>>,
  choice = strictMajority,
): readonly Outcome[] {
  const traitor = liars[speaker];
  const told = players.map((i) => orDefault(traitor ? traitor(path, i, value) : value));
  if (subinstances.length === 0) return told.map((word) => ({ word, votes: [word] }));
  const played = subinstances.map((instance, j) => play(instance, told[j]!, liars, choice));
  return players.map((_, i) => {
    const votes = [told[i]!];
    // Subinstance j lacks player j, so later indexes shift down by one.
    for (let j = 0; j < players.length; j++) if (j !== i) votes.push(played[j]![i < j ? i : i - 1]!.word);
    return { word: choice(votes), votes };
  });
}

/** The message count of OM(m) in each round. */
export function messagesOf(generals: number, depth: number): readonly number[] {
  const rounds: number[] = [];
  for (let round = 1, count = 1; round <= depth + 1; round++) rounds.push((count *= generals - round));
  return rounds;
}
