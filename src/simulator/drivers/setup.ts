/** Builds a setup from node counts, options and a seed. */
import type { Protocol } from '../../engine/protocol.ts';
import { nameOf } from '../../engine/rule.ts';
import { createCluster, type Options, type Setup } from '../../engine/world.ts';

/** Omitted settings take the protocol's defaults. */
export interface SetupOptions {
  /** How many nodes of each kind: `{ server: 5, client: 1 }`. */
  readonly nodes: Readonly<Record<string, number>>;
  readonly seed?: number;
  readonly options?: Options;
  readonly network?: Partial<Setup['network']>;
  readonly timeouts?: Setup['timeouts'];
  readonly held?: boolean;
}

/** Names the nodes and fills in defaults. Throws for an unknown node kind. */
export function setupOf(protocol: Protocol, settings: SetupOptions): Setup {
  const members = Object.entries(settings.nodes).flatMap(([kind, count]) => {
    const spec = protocol.kinds[kind];
    if (!spec) throw new Error(`${protocol.title} has no kind of node called ${kind}`);
    return Array.from({ length: count }, (_, i) => [nameOf(spec, i), kind] as const);
  });
  const specs = Object.entries(protocol.options);
  const defaults = Object.fromEntries(specs.map(([name, { value }]) => [name, value]));
  const counts = Object.fromEntries(
    specs.flatMap(([name, { counts: kind }]) =>
      kind === undefined ? [] : [[name, settings.nodes[kind] ?? 0]],
    ),
  );
  return {
    protocol: protocol.id,
    cluster: createCluster(members),
    seed: settings.seed ?? 1,
    options: { ...defaults, ...settings.options, ...counts },
    network: { ...protocol.network, ...settings.network },
    timeouts: settings.timeouts ?? {},
    held: settings.held ?? false,
  };
}

/** Whether these node counts match one of the protocol's valid cluster shapes. */
export const supportsCluster = (
  { sizes }: Protocol,
  nodeCounts: Protocol['searchClusters'][number],
): boolean =>
  sizes.some((size) =>
    Object.keys({ ...size, ...nodeCounts }).every((kind) => {
      const [least, most] = size[kind] ?? [0, 0];
      return (nodeCounts[kind] ?? 0) >= least && (nodeCounts[kind] ?? 0) <= most;
    }),
  );
