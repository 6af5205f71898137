/** The participants, recursion depth and relay paths of OM(m) and SM(m). */
import type { NodeId, Options, World } from '../../engine/world.ts';

/** The part of a general's state that says who takes part. */
interface Participation {
  readonly leftOut?: NodeId;
}

/** The lieutenant that takes no part in the run, if any. */
export const leftOutOf = ({ nodes }: Pick<World, 'nodes'>): NodeId | undefined =>
  (nodes[0]?.state as Participation | undefined)?.leftOut;

/** Returns the ids of all nodes of a kind. */
export type IdsOfKind = (kind: string) => readonly NodeId[];

const NO_NODES: readonly NodeId[] = [];

/** Keeps the array itself if nobody is left out, because `pathsOf` caches by it. */
const takingPart = (ids: readonly NodeId[], leftOut: NodeId | undefined): readonly NodeId[] =>
  leftOut === undefined ? ids : ids.filter((id) => id !== leftOut);

/** The `idsOf` lookup for a global state. */
export const idsIn =
  ({ setup, nodes }: Pick<World, 'setup'> & Partial<Pick<World, 'nodes'>>): IdsOfKind =>
  (kind) =>
    takingPart(setup.cluster.byKind.get(kind) ?? NO_NODES, nodes && leftOutOf({ nodes }));

export const commanderOf = (idsOf: IdsOfKind): NodeId => idsOf('commander')[0] ?? 'C';
export const lieutenantsOf = (idsOf: IdsOfKind): readonly NodeId[] => idsOf('lieutenant');

/** The option m: the number of traitors to tolerate. */
export const wantedDepth = (options: Options): number => Number(options.m);

/** The recursion depth: m, unless there are too few lieutenants. A run takes depth + 1 rounds. */
export const depthOf = (options: Options, lieutenants: number): number =>
  Math.max(0, Math.min(wantedDepth(options), lieutenants - 1));

/** The depth under the rule switches: without relaying, the algorithm is OM(0). */
export const effectiveDepth = (
  options: Options,
  lieutenants: number,
  isEnabled: (rule: 'GSW-RELAY') => boolean,
): number => (isEnabled('GSW-RELAY') ? depthOf(options, lieutenants) : 0);

export const depthIn = (world: Pick<World, 'setup' | 'off'>): number =>
  effectiveDepth(
    world.setup.options,
    lieutenantsOf(idsIn(world)).length,
    (rule) => !world.off.includes(rule),
  );

/** Whether a round is one of the m + 1. */
export const roundsLeft = (round: number, depth: number): boolean => round <= depth + 1;

/** The `idsOf` lookup of a rule context. */
export const idsInContext =
  (c: { readonly self: Participation; idsOf(kind: string): readonly NodeId[] }): IdsOfKind =>
  (kind) =>
    takingPart(c.idsOf(kind), c.self.leftOut);

/** The lieutenants to which a general relays an order that has passed through `on`. */
export const recipientsOf = (
  c: Parameters<typeof idsInContext>[0],
  on: readonly NodeId[],
): readonly NodeId[] => lieutenantsOf(idsInContext(c)).filter((id) => !on.includes(id));

/**
 * The generals that an order passed through, from the commander to the sender. `C.L2.L3` labels what L3 says
 * that L2 says that the commander ordered.
 */
export type Path = string;

export const namesOn = (path: Path): readonly NodeId[] => path.split('.');
/** The number of generals on a path, which is also the round in which it is sent. */
export const lengthOf = (path: Path): number => namesOn(path).length;
export const senderOf = (path: Path): NodeId => path.slice(path.lastIndexOf('.') + 1);
/** The path without its sender; empty for the commander's own order. */
export const aboutOf = (path: Path): Path => path.slice(0, Math.max(0, path.lastIndexOf('.')));
/** Extends a path by the general that relays it. */
export const extendPath = (path: Path, by: NodeId): Path => `${path}.${by}`;

const listed = new WeakMap<readonly NodeId[], Map<string, readonly Path[]>>();

/** All paths of a length that avoid `not`, in node order. */
export function pathsOf(idsOf: IdsOfKind, length: number, not?: NodeId): readonly Path[] {
  const all = lieutenantsOf(idsOf);
  let known = listed.get(all);
  if (!known) listed.set(all, (known = new Map<string, readonly Path[]>()));
  const key = `${length} ${not ?? ''}`;
  let paths = known.get(key);
  if (!paths) known.set(key, (paths = findPaths(idsOf, length, not)));
  return paths;
}

function findPaths(idsOf: IdsOfKind, length: number, not: NodeId | undefined): readonly Path[] {
  if (length < 1) return [];
  const others = lieutenantsOf(idsOf).filter((id) => id !== not);
  let paths: readonly (readonly NodeId[])[] = [[commanderOf(idsOf)]];
  for (let round = 1; round < length; round++)
    paths = paths.flatMap((path) => others.filter((id) => !path.includes(id)).map((id) => [...path, id]));
  return paths.map((path) => path.join('.'));
}

/** A valid path is the commander followed by distinct lieutenants. */
export function isPath(path: string, idsOf: IdsOfKind): boolean {
  const [first, ...rest] = namesOn(path);
  const all = lieutenantsOf(idsOf);
  return (
    first === commanderOf(idsOf) && rest.every((id) => all.includes(id)) && new Set(rest).size === rest.length
  );
}
