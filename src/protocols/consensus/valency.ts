/** What the valency figure shows of a configuration of Ben-Or’s algorithm. */
import { fingerprintOf } from '../../engine/fingerprint.ts';
import { isEnabledAt, isWaiting } from '../../engine/node-faults.ts';
import { initialWorld, perform } from '../../engine/perform.ts';
import type { Valency } from '../../engine/view-model.ts';
import { type Message, nodeOf, type World } from '../../engine/world.ts';
import {
  afterDelivery,
  afterFirstRound,
  awaitedFirst,
  configurationOf,
  decisionsIn,
  hasNeverCrashed,
  isLate,
  rulesOnly,
  stateOf,
} from './configurations.ts';
import { reachableFrom } from './reachable-decisions.ts';
import type { Value } from './state.ts';

const COIN = 'OSW-COIN';

const INPUT_VECTORS = ['0', '1'].flatMap((a) => ['0', '1'].flatMap((b) => ['0', '1'].map((c) => [a, b, c])));

const initialValencies = new Map<number, Valency['initialStates']>();

/** The initial configurations have no faults and no coin, so only the names and the switches matter. */
function initialStatesOf({ setup, nodes, off: everywhere }: World): Valency['initialStates'] {
  const switches = nodes.map(({ faults }) =>
    [...new Set([COIN, ...everywhere, ...(faults?.off ?? [])])].sort(),
  );
  const key = fingerprintOf([setup.cluster.ids, switches]);
  if (initialValencies.has(key)) return initialValencies.get(key)!;
  const network = { ...setup.network, loss: 0, duplication: 0 };
  const starts = INPUT_VECTORS.map((inputs) => {
    const booted = initialWorld(rulesOnly, { ...setup, network, options: { inputs: inputs.join(' ') } });
    return configurationOf({
      ...booted,
      nodes: booted.nodes.map((node, i) => ({ ...node, faults: { off: switches[i]! } })),
    });
  });
  const found = starts.map((start, i) => {
    const reachable = reachableFrom(start) ?? [];
    const later = reachable.length > 1 ? afterFirstRound(start) : [start];
    const bivalent = later.filter((one) => decisionsIn(one).length === 0 && reachableFrom(one)?.length === 2);
    return { inputs: INPUT_VECTORS[i]!, reachable, bivalentChance: bivalent.length / later.length };
  });
  initialValencies.set(key, found);
  return found;
}

/** The round of the first decision, or else of the slowest process. It is 0 if a crash has erased it. */
function roundOf({ nodes }: World): number {
  const deciders = nodes.filter((node) => stateOf(node).decisions.length > 0);
  // A process that has decided is already in the next round.
  const rounds =
    deciders.length > 0
      ? deciders.map((node) => (hasNeverCrashed(node) ? stateOf(node).round - 1 : 0))
      : nodes.filter(hasNeverCrashed).map((node) => stateOf(node).round);
  return rounds.length > 0 ? Math.min(...rounds) : 0;
}

/** The preferences with which the slowest process's round began; none if a process no longer remembers its own. */
function beginningOf({ nodes }: World): readonly Value[] {
  const states = nodes.map(stateOf);
  const slowest = Math.min(...states.map(({ round }) => round));
  return nodes.every(hasNeverCrashed) && states.every(({ round }) => round <= slowest + 1)
    ? states.map(({ says, said, round }) => (round === slowest ? says : said))
    : [];
}

/** What the receiver of an awaited message does next. */
function effectOf(world: World, { id, to }: Message): string | undefined {
  const before = stateOf(nodeOf(world, to));
  const after = stateOf(nodeOf(perform(rulesOnly, world, { kind: 'deliver', message: id }).world, to));
  if (after.decisions.length > 0) return `decide ${after.decisions[0]}`;
  if (after.round > before.round) return `prefer ${after.says}`;
  return after.waitsFor === before.waitsFor ? undefined : `propose ${after.proposed}`;
}

const byLink = (a: Message, b: Message): number => a.to.localeCompare(b.to, 'en') || a.id - b.id;

/** Defined for three processes only. With a coin or a Byzantine process, the schedule does not determine the outcome. */
export function valency(world: World): Valency | undefined {
  if (world.nodes.length !== 3) return undefined;
  const hasCoin = world.nodes.some((node) => isEnabledAt(world, node, COIN));
  const isPartitioned = world.cuts.some((links) => links !== 0);
  const decided = decisionsIn(world);
  const isDecided = decided.length > 0;
  const isSearched = !isDecided && !hasCoin && Object.keys(world.byzantine).length === 0;
  const configuration = configurationOf(world);
  const reachable = isDecided ? decided : isSearched ? reachableFrom(configuration) : undefined;
  const arriving = world.inFlight.filter((message) => message.lost === '' && !isWaiting(world, message));
  return {
    initialStates: initialStatesOf(world),
    values: isPartitioned ? [] : beginningOf(world),
    reachable: reachable ?? [],
    isUnknown: reachable === undefined,
    isPartitioned,
    round: roundOf(world),
    isDecided,
    hasCoin,
    coin: COIN,
    late: arriving.filter((message) => isLate(world, message)).map(({ id }) => id),
    choices: awaitedFirst(world, arriving)
      .toSorted(byLink)
      // A duplicate is the same choice.
      .filter(({ from, to }, i, all) => from !== all[i - 1]?.from || to !== all[i - 1]?.to)
      .map((message) => ({
        message: message.id,
        effect: isSearched ? effectOf(world, message) : undefined,
        reachable: isSearched ? (reachableFrom(afterDelivery(configuration, message)) ?? []) : decided,
      })),
  };
}
