/**
 * The valency of Ben-Or’s algorithm without its coin, found by running every delivery order on the engine.
 * Only the first n − f messages of a phase matter, so each round has few choices.
 */
import { initialWorld, perform } from '../../engine/perform.ts';
import { type Message, nodeOf, type World } from '../../engine/world.ts';
import type { Valency } from '../../engine/view-model.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { cite, type BenOrBody, type BenOrState } from './ben-or-process.ts';
import { benOrProcess } from './ben-or-kind.ts';
import type { Value } from './state.ts';

/** The rules alone, without properties or views. */
const rulesOnly = defineProtocol({
  id: 'ben-or',
  title: 'Ben-Or',
  cite,
  kinds: { process: benOrProcess },
  properties: {},
  scenarios: [],
});

const statesOf = ({ nodes }: World): readonly BenOrState[] => nodes.map(({ state }) => state as BenOrState);

/** The processes that have never crashed. */
const correctStates = ({ nodes }: World): readonly BenOrState[] =>
  nodes.flatMap(({ up, state }) =>
    up && !(state as BenOrState).hasMissedRounds ? [state as BenOrState] : [],
  );

/** The round of the slowest process. */
const roundOf = (world: World): number => Math.min(...correctStates(world).map(({ round }) => round));

/** A phase number that increases twice per round. */
const phaseOf = (round: number, type: BenOrBody['type']): number => 2 * round + (type === 'Proposal' ? 1 : 0);
const phaseIn = ({ round, waitsFor }: BenOrState): number => phaseOf(round, waitsFor);
const phaseOfMessage = ({ body }: Message): number => {
  const { round, type } = body as BenOrBody;
  return phaseOf(round, type);
};

/**
 * The messages that the slowest processes can act on. Their choices are independent, so by default only the
 * first process is considered.
 */
export function deliverable(world: World, everybody = false): readonly Message[] {
  const waiting = world.nodes.filter(
    ({ up, state }) => up && !(state as BenOrState).hasHalted && !(state as BenOrState).hasMissedRounds,
  );
  const least = Math.min(...waiting.map(({ state }) => phaseIn(state as BenOrState)));
  const next = waiting.filter(({ state }) => phaseIn(state as BenOrState) === least);
  return next
    .slice(0, everybody ? undefined : 1)
    .flatMap(({ id }) =>
      world.inFlight.filter((flight) => flight.to === id && phaseOfMessage(flight) === least),
    );
}

/** The global state after delivering a message. */
export const afterDelivery = (world: World, { id }: Message): World =>
  perform(rulesOnly, world, { kind: 'deliver', message: id }, world.now).world;

/** The global states at the start of the next round, one per delivery order. */
export function* roundsAfter(world: World, round = roundOf(world)): Generator<World> {
  const isOver = correctStates(world).every((one) => one.hasHalted || one.round > round);
  if (isOver) yield world;
  else for (const flight of deliverable(world)) yield* roundsAfter(afterDelivery(world, flight), round);
}

/** Identifies a round-start state by each process's preference and decision. */
const keyOf = ({ nodes, off }: World): string =>
  nodes
    .map(({ up, state }) => {
      const { says, decisions, hasHalted, hasMissedRounds } = state as BenOrState;
      return up && !hasMissedRounds
        ? `${says}${decisions.length > 0 ? '!' : ''}${hasHalted ? '.' : ''}`
        : '-';
    })
    .join('') + off.join('');

/** Caches the successors of round-start states, which are the same in every run. */
const known = new Map<string, { readonly decided: ReadonlySet<Value>; readonly next: Map<string, number> }>();

/** Explores the successors of a round-start state and returns its key. */
function explore(world: World): string {
  const key = keyOf(world);
  if (known.has(key)) return key;
  const decided = new Set(statesOf(world).flatMap(({ decisions }) => decisions));
  const next = new Map<string, number>();
  known.set(key, { decided, next });
  if (decided.size > 0) return key;
  for (const later of roundsAfter(world)) {
    const after = explore(later);
    next.set(after, (next.get(after) ?? 0) + 1);
  }
  return key;
}

/** The decisions reachable from these round-start states, ascending. */
function decisionsFrom(keys: Iterable<string>): readonly Value[] {
  const reachable = new Set<Value>();
  const seen = new Set<string>();
  const follow = (key: string): void => {
    if (seen.has(key)) return;
    seen.add(key);
    const { decided, next } = known.get(key)!;
    decided.forEach((value) => reachable.add(value));
    for (const after of next.keys()) follow(after);
  };
  for (const key of keys) follow(key);
  return [...reachable].sort();
}

/** Whether all processes are at the start of the same round. */
const isBeginning = (world: World): boolean =>
  correctStates(world).every(({ round, waitsFor }) => round === roundOf(world) && waitsFor === 'Report');

/** The reachable decisions, ascending. Two values mean that the state is bivalent. */
export const reachableDecisions = (world: World): readonly Value[] =>
  decisionsFrom((isBeginning(world) ? [world] : [...roundsAfter(world)]).map(explore));

/** The fraction of this round's delivery orders that leave the state bivalent. */
function bivalentFraction(world: World): number {
  const { next } = known.get(explore(world))!;
  let [open, all] = [0, 0];
  for (const [key, count] of next) {
    all += count;
    if (known.get(key)!.decided.size === 0 && decisionsFrom([key]).length > 1) open += count;
  }
  return open / all;
}

/** The preferences at the start of the slowest process's round. */
function beginningOf(world: World): readonly Value[] {
  const round = roundOf(world);
  return statesOf(world).map(({ says, said, round: own }) => (own === round ? says : said));
}

/** The initial state with other inputs. */
function initialWith(world: World, inputs: readonly Value[]): World {
  const { setup, off } = world;
  return {
    ...initialWorld(rulesOnly, { ...setup, options: { ...setup.options, inputs: inputs.join(' ') } }),
    off,
  };
}

const INPUT_VECTORS = ['0', '1'].flatMap((a) => ['0', '1'].flatMap((b) => ['0', '1'].map((c) => [a, b, c])));

/** Caches the valency of the eight input vectors, per set of disabled rules. */
const starts = new Map<string, Valency['initialStates']>();

function startsWith(world: World): Valency['initialStates'] {
  const key = world.off.join('');
  const found =
    starts.get(key) ??
    INPUT_VECTORS.map((says) => {
      const begun = initialWith(world, says);
      return { inputs: says, reachable: reachableDecisions(begun), bivalentChance: bivalentFraction(begun) };
    });
  starts.set(key, found);
  return found;
}

/**
 * The valency panel's data; defined for three processes only. With the coin, the schedule no longer
 * determines the outcome.
 */
export function valency(world: World): Valency | undefined {
  if (world.nodes.length !== 3) return undefined;
  const hasCoin = !world.off.includes('OSW-COIN');
  const deciders = statesOf(world).filter(({ decisions }) => decisions.length > 0);
  const decided = new Set(deciders.flatMap(({ decisions }) => decisions));
  const reachable = decided.size > 0 ? [...decided] : hasCoin ? [] : reachableDecisions(world);
  return {
    initialStates: startsWith(hasCoin ? { ...world, off: [...world.off, 'OSW-COIN'].sort() } : world),
    values: beginningOf(world),
    reachable,
    // A process that has decided is already in the next round.
    round: Math.min(roundOf(world), ...deciders.map(({ round }) => round - 1)),
    isDecided: decided.size > 0,
    hasCoin,
    coin: 'OSW-COIN',
    late: world.inFlight.flatMap((flight) => {
      const { state } = nodeOf(world, flight.to);
      return phaseIn(state as BenOrState) > phaseOfMessage(flight) ? [flight.id] : [];
    }),
    choices: deliverable(world, true).map((flight) => ({
      message: flight.id,
      reachable: reachable.length < 2 ? reachable : reachableDecisions(afterDelivery(world, flight)),
    })),
  };
}
