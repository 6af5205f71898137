/** Generates small clusters and option combinations to search. */
import type { OptionSpec, Protocol, Scenario } from '../../../engine/protocol.ts';
import { roll } from '../../../engine/random.ts';
import type { Options } from '../../../engine/world.ts';
import { supportsCluster } from '../../../simulator/drivers/setup.ts';
import type { Rng } from './rng.ts';

/** The starting point of a search, with options and user actions encoded as in a link. */
export interface Start {
  readonly scenario: string;
  readonly seed: number;
  readonly options: string;
  readonly userActions: string;
}

/** Numeric ranges up to this size are enumerated. */
const FEW = 10;

/** The share of starts that use one of the protocol's `rareClusters`. */
const RARE_CLUSTERS = 0.15;

/** The values to try for an option; none for large ranges and node counts. */
export function choicesOf({
  oneOf,
  value,
  min,
  max,
  counts,
  tries,
}: OptionSpec): readonly (string | number | boolean)[] {
  if (oneOf) return oneOf;
  if (tries) return tries;
  if (typeof value === 'boolean') return [true, false];
  if (min === undefined || max === undefined || counts !== undefined || max - min >= FEW) return [];
  return Array.from({ length: max - min + 1 }, (_, i) => min + i);
}

/** A random combination of option values. */
export function mixedOptions(protocol: Protocol, seed: number): Options {
  return Object.fromEntries(
    Object.entries(protocol.options).flatMap(([name, spec], i) => {
      const choices = choicesOf(spec);
      return choices.length > 0 ? [[name, choices[Math.floor(roll(seed, i, 77) * choices.length)]!]] : [];
    }),
  );
}

/**
 * The protocol's test clusters, plus the smallest with one more node, because even and odd sizes have
 * different quorums.
 */
export function searchClustersOf(protocol: Protocol): Protocol['searchClusters'] {
  const { searchClusters, kinds } = protocol;
  const [smallest = {}] = searchClusters;
  const [several] = Object.entries(smallest)
    .filter(([kind]) => !kinds[kind]?.single)
    .toSorted(([, a], [, b]) => b - a);
  const larger = several ? [{ ...smallest, [several[0]]: several[1] + 1 }] : [];
  return [
    ...new Map(
      [...searchClusters, ...larger.filter((nodeCounts) => supportsCluster(protocol, nodeCounts))].map(
        (nodeCounts) => [JSON.stringify(nodeCounts), nodeCounts],
      ),
    ).values(),
  ];
}

/** The scenario with the fewest custom settings. */
function plainestOf({ scenarios }: Protocol): Scenario {
  const customization = ({ script, options, network, timeouts, held }: Scenario): number =>
    (script ? 100 : 0) +
    (network ? 10 : 0) +
    (timeouts ? 10 : 0) +
    (held ? 1 : 0) +
    Object.keys(options ?? {}).length;
  return scenarios.toSorted((a, b) => customization(a) - customization(b))[0]!;
}

/** Encodes a cluster and options as changes to a scenario, by default the plainest. */
export function writeModel(
  protocol: Protocol,
  nodes: Readonly<Record<string, number>>,
  options: Options,
  scenario = plainestOf(protocol),
): Start {
  const counted = new Map(
    Object.entries(protocol.options).flatMap(([name, { counts }]) =>
      counts === undefined ? [] : [[counts, name] as const],
    ),
  );
  const nodeIds = Object.keys({ ...scenario.nodes, ...nodes })
    .filter((kind) => (nodes[kind] ?? 0) !== (scenario.nodes[kind] ?? 0))
    .map((kind) => `${counted.get(kind) ?? kind}:${nodes[kind] ?? 0}`);
  // Reset the plainest scenario's options to their defaults. An explicitly chosen scenario keeps its own.
  const isPlainest = scenario === plainestOf(protocol);
  const usual = Object.keys((isPlainest && scenario.options) || {})
    .filter((name) => protocol.options[name]?.counts === undefined)
    .map((name) => [name, protocol.options[name]!.value] as const);
  const others = Object.entries({ ...Object.fromEntries(usual), ...options }).map(
    ([name, value]) => `${name}:${value}`,
  );
  return {
    scenario: scenario.id,
    seed: scenario.seed ?? 1,
    options: [...nodeIds, ...others].join(','),
    userActions: '',
  };
}

/** A random small cluster with the `kept` options, or else random ones. Small clusters and default values are favored. */
export function drawStart(protocol: Protocol, rng: Rng, kept?: Options): Start {
  const searchClusters = searchClustersOf(protocol);
  const sizeOf = ({ client: _, ...servers }: Protocol['searchClusters'][number]): number =>
    Object.values(servers).reduce((sum, count) => sum + count, 0);
  // Some bugs need five nodes. Byzantine protocols start at four, and their steps grow much slower with each node.
  const draws = protocol.tolerates ? 4 : rng.pick([1, 1, 2])!;
  const clusters =
    protocol.rareClusters && rng.chance(RARE_CLUSTERS) ? protocol.rareClusters : searchClusters;
  const nodeCounts = Array.from({ length: draws }, () => rng.pick(clusters)!).reduce((a, b) =>
    sizeOf(a) <= sizeOf(b) ? a : b,
  );
  // A client has one request outstanding at a time, so conflicting requests take several clients, or none
  // where servers accept commands directly.
  const varied = { ...nodeCounts, client: rng.pick([0, 2, 2, 3])! };
  const options = rng.sample(
    Object.entries(mixedOptions(protocol, rng.below(2 ** 31))),
    rng.pick([4, 8, Infinity])!,
  );
  return writeModel(
    protocol,
    'client' in nodeCounts && supportsCluster(protocol, varied) && rng.chance(0.85) ? varied : nodeCounts,
    kept ?? Object.fromEntries(options),
  );
}
