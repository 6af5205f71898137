/** A protocol's quorums. They are declared for every state, including those in which no node is collecting one. */
import type { RunSettings } from './declarations.ts';
import { asSwitchedAt } from './node-faults.ts';
import type { Node, NodeId, Options, World } from './world.ts';

export interface QuorumNeed {
  readonly voters: readonly NodeId[];
  readonly needed: number;
  /** What a voter is called. Default: its kind. */
  readonly noun?: string;
  /** Voters broadcast without being asked, so only the link from the voter matters. */
  readonly isBroadcast?: boolean;
  /** How the size follows from the setup, for the Setup dialog. */
  readonly says?: string;
}

/**
 * What a node needs in order to make progress: enough of one set of voters or, in a joint configuration, of each of
 * several. Undefined for a node that collects no quorums. `world.off` includes the node's own switches.
 */
export type QuorumRule<W extends World = World> = (
  world: W,
  node: W['nodes'][number],
) => QuorumNeed | readonly QuorumNeed[] | undefined;

interface WithQuorum {
  readonly quorum?: QuorumRule;
}

/** A node that needs a quorum, whether or not it is running. */
export interface Collector {
  readonly node: NodeId;
  readonly needs: readonly QuorumNeed[];
}

export const needsOf = ({ quorum }: WithQuorum, world: World, node: Node): readonly QuorumNeed[] =>
  [quorum?.(asSwitchedAt(world, node.id), node) ?? []].flat().filter(({ voters }) => voters.length > 0);

/** Empty if the protocol declares no quorum. */
export const collectorsOf = (protocol: WithQuorum, world: World): readonly Collector[] =>
  world.nodes
    .map((node) => ({ node: node.id, needs: needsOf(protocol, world, node) }))
    .filter(({ needs }) => needs.length > 0);

/** The one quorum that all collectors need. Undefined while they differ, as during a change of membership. */
export function commonQuorum(protocol: WithQuorum, world: World): QuorumNeed | undefined {
  const needs = collectorsOf(protocol, world).flatMap((collector) => collector.needs);
  return new Set(needs.map(({ needed, voters }) => [needed, ...voters].join())).size === 1
    ? needs[0]
    : undefined;
}

export const isMetBy = (needs: readonly QuorumNeed[], nodes: readonly NodeId[]): boolean =>
  needs.every(({ voters, needed }) => voters.filter((id) => nodes.includes(id)).length >= needed);

/** The part of a rule's context that quorum sizes depend on. */
export interface SizeContext {
  readonly size: number;
  readonly options: Options;
  readonly idsOf: (kind: string) => readonly NodeId[];
  readonly isEnabled: (rule: string) => boolean;
}

/** Lets a declaration call the same function as the rules of `kind`, so that the two cannot disagree. */
export function sizeContext({ setup, off }: RunSettings, kind = 'server'): SizeContext {
  const idsOf = (name: string): readonly NodeId[] => setup.cluster.byKind.get(name) ?? [];
  return {
    size: idsOf(kind).length,
    options: setup.options,
    idsOf,
    isEnabled: (rule) => !off.includes(rule),
  };
}
