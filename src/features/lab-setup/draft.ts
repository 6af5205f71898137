/** The values of the setup form, and their conversion to and from the options of a lab. */
import { supportsCluster } from '../../simulator/drivers/setup.ts';
import type { Protocol, Scenario } from '../../engine/protocol.ts';
import type { Options, World } from '../../engine/world.ts';
import { boundsOf, protocolOptionsOf } from '../../playback/player/scenario.ts';
import { type Grid, type StateModel, stateModelOf } from '../../protocols/kit/states/model.ts';
import type { Lab } from '../../app/lab/open-lab.ts';
import { cleanTypedCell, decodeGrid, encodeGrid, isBlank } from '../../playback/lab/grid.ts';
import { cutsOf, MAX_LATENCY } from '../../playback/lab/network-options.ts';

export type NetworkField = Exclude<keyof World['network'], 'slow'>;

/** Numbers are kept as they were typed. */
export interface Draft {
  readonly seed: string;
  readonly nodes: Scenario['nodes'];
  readonly options: Readonly<Record<string, string | boolean>>;
  /** May have more or fewer rows than the cluster, so that resizing loses nothing. */
  readonly rows: Grid;
  /** Loss and duplication are percentages. */
  readonly network: Readonly<Record<NetworkField, string>>;
  /** Undefined: the cuts that the scenario makes. */
  readonly cuts: readonly string[] | undefined;
}

/** The props of each part of the form. */
export interface DraftProps {
  readonly lab: Lab;
  readonly draft: Draft;
  readonly onChange: (changes: Partial<Draft>) => void;
}

const rounded = (value: number): number => Number(value.toFixed(8));

/** The options that have a field of their own, with their values. Node counts belong to the cluster. */
export const optionFieldsOf = (protocol: Protocol, scenario: Scenario, options: Options): Draft['options'] =>
  Object.fromEntries(
    Object.entries(protocolOptionsOf(protocol, scenario))
      .filter(([name]) => protocol.options[name]!.counts === undefined)
      .map(([name, usual]) => [
        name,
        typeof usual === 'boolean' ? (options[name] ?? usual) === true : String(options[name] ?? usual),
      ]),
  );

/** The form for a lab that started from `world`. */
export function draftOf({ protocol, scenario, seed, options }: Lab, world: World): Draft {
  const { latencyMin, latencyMax, loss, duplication } = world.network;
  const state = options['lab.state'];
  return {
    seed: String(seed),
    nodes: Object.fromEntries([...world.setup.cluster.byKind].map(([kind, ids]) => [kind, ids.length])),
    options: optionFieldsOf(protocol, scenario, options),
    rows: state === undefined ? [] : decodeGrid(stateModelOf(protocol)!, String(state)),
    network: {
      latencyMin: String(latencyMin),
      latencyMax: String(latencyMax),
      loss: String(rounded(loss * 100)),
      duplication: String(rounded(duplication * 100)),
    },
    cuts: 'lab.cut' in options ? cutsOf(world) : undefined,
  };
}

/** The limits for each kind of node in a cluster of this shape. */
const shapeOf = (protocol: Protocol, nodes: Scenario['nodes']): Protocol['sizes'][number] =>
  protocol.sizes.find((size) => supportsCluster({ ...protocol, sizes: [size] }, nodes)) ?? {};

/** The counts to choose from, for each kind of node that has more than one. */
export const sizeChoicesOf = (
  protocol: Protocol,
  nodes: Scenario['nodes'],
): readonly (readonly [kind: string, counts: readonly number[]])[] =>
  Object.entries(shapeOf(protocol, nodes))
    .filter(([, [least, most]]) => least < most)
    .map(([kind, [least, most]]) => [
      kind,
      Array.from({ length: Math.min(most, 30) - least + 1 }, (_, i) => least + i),
    ]);

/** One row per node, as typed. */
export const typedGrid = (
  { kind, columns }: StateModel,
  { nodes, rows }: Pick<Draft, 'nodes' | 'rows'>,
): Grid =>
  Array.from({ length: nodes[kind] ?? 0 }, (_, row) => columns.map((_column, i) => rows[row]?.[i] ?? ''));

export const cleanGrid = ({ columns }: StateModel, grid: Grid): Grid =>
  grid.map((row) => row.map((cell, i) => cleanTypedCell(cell, columns[i]!)));

const rangeProblem = (text: string, least: number, most: number): string | undefined =>
  text.trim() !== '' && Number(text) >= least && Number(text) <= most
    ? undefined
    : `Enter a number${Number.isFinite(least) ? ` from ${least}` : ''}${Number.isFinite(most) ? ` up to ${most}` : ''}.`;

export const seedProblem = (seed: string): string | undefined =>
  /^\d{1,9}$/.test(seed.trim()) ? undefined : 'Enter a whole number of at most nine digits.';

export function optionProblem(protocol: Protocol, name: string, value: string | boolean): string | undefined {
  const spec = protocol.options[name]!;
  return typeof spec.value === 'number'
    ? rangeProblem(String(value), ...boundsOf(protocol, spec))
    : undefined;
}

export function networkProblem(network: Draft['network'], field: NetworkField): string | undefined {
  if (field === 'loss' || field === 'duplication') return rangeProblem(network[field], 0, 100);
  return rangeProblem(
    network[field],
    field === 'latencyMax' ? Math.max(1, Number(network.latencyMin)) : 1,
    MAX_LATENCY,
  );
}

/** The options for the cluster and its starting state; undefined while one of those fields is invalid. */
export function startOptionsOf(
  protocol: Protocol,
  draft: Pick<Draft, 'nodes' | 'options' | 'rows'>,
): Options | undefined {
  const model = stateModelOf(protocol);
  const grid = model ? cleanGrid(model, typedGrid(model, draft)) : [];
  const options = Object.entries(draft.options);
  if (
    options.some(([name, value]) => optionProblem(protocol, name, value)) ||
    grid.some((row) => model!.columns.some((column, i) => column.problem(row[i]!, row, grid.length)))
  )
    return undefined;
  const countName = (kind: string): string =>
    Object.keys(protocol.options).find((name) => protocol.options[name]!.counts === kind) ?? kind;
  return {
    ...Object.fromEntries(Object.entries(draft.nodes).map(([kind, count]) => [countName(kind), count])),
    ...Object.fromEntries(
      options.map(([name, value]) => [
        name,
        typeof protocol.options[name]!.value === 'number' ? Number(value) : value,
      ]),
    ),
    ...(!isBlank(grid) && { 'lab.state': encodeGrid(grid) }),
  };
}

/** The options for those network settings that differ from `world`. */
export function networkOptionsOf({ network, cuts }: Draft, world: World): Options {
  const usual = world.network;
  const latency = `${Number(network.latencyMin)}-${Number(network.latencyMax)}`;
  const loss = rounded(Number(network.loss) / 100);
  const duplication = rounded(Number(network.duplication) / 100);
  const cut = cuts
    ?.filter((link) => link.split('>').every((id) => world.setup.cluster.index.has(id)))
    .join('_');
  return {
    ...(latency !== `${usual.latencyMin}-${usual.latencyMax}` && { 'lab.latency': latency }),
    ...(loss !== usual.loss && { 'lab.loss': loss }),
    ...(duplication !== usual.duplication && { 'lab.duplication': duplication }),
    ...(cut !== undefined && cut !== cutsOf(world).join('_') && { 'lab.cut': cut }),
  };
}
