/** Finds who is waiting in a state, for what, and why it cannot arrive. Explanations and the model checker both ask this. */
import { isActive } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { collectorsOf } from '../../engine/quorum.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import type { waitsAt } from '../timeline/waits.ts';
import {
  type Absentee,
  absentees,
  isStranded,
  lacksQuorum,
  type QuorumReach,
  reachesIn,
  reachOf,
} from './reach.ts';

/** `awaits` is the type of the missing messages, and `request` that of the messages that they would answer. */
interface Waiter {
  readonly node: NodeId;
  readonly awaits?: string | undefined;
  readonly request?: string | undefined;
  readonly absent: readonly Absentee[];
}

export type Blockage =
  | { readonly kind: 'timers held' | 'total loss' }
  /** No node that could collect a quorum is working. */
  | {
      readonly kind: 'no collector';
      readonly need: QuorumReach['need'];
      readonly absent: readonly Absentee[];
    }
  /** `isGeneral`: no other node reaches one either. */
  | (Waiter & QuorumReach & { readonly kind: 'no quorum'; readonly isGeneral: boolean })
  /** Too many of those whom it needs are absent. `isStranded`: a quorum works, but out of its reach. */
  | (Waiter & {
      readonly kind: 'unreachable';
      readonly needed?: number;
      readonly had?: number;
      readonly isStranded?: true;
    })
  /** Nobody whom it needs is absent, but nothing more will be sent. */
  | (Waiter & { readonly kind: 'abandoned' });

const hasHeldTimers = ({ held, nodes }: World): boolean =>
  held && nodes.some((node) => isActive(node) && Object.keys(node.timers).length > 0);

/** What keeps the `unserved` nodes, or the whole cluster, from going on. The last two arguments take what only the run's past tells. */
export function blockageIn(
  protocol: Protocol,
  world: World,
  unserved: readonly NodeId[],
  allWaits: ReturnType<typeof waitsAt> = [],
  isDecided = false,
): Blockage | undefined {
  if (world.network.loss === 1) return { kind: 'total loss' };
  const waits = allWaits.filter(({ node }) => isActive(nodeOf(world, node)));
  const awaitedBy = (node: NodeId): Pick<Waiter, 'awaits' | 'request'> => {
    const wait = waits.findLast((one) => one.node === node);
    return wait && 'request' in wait ? { request: wait.request } : { awaits: wait?.awaits };
  };
  const reaches = reachesIn(protocol, world);
  if (reaches?.length === 0) {
    const collectors = collectorsOf(protocol, world);
    const { node, need } = reachOf(protocol, world, collectors[0]!);
    return {
      kind: 'no collector',
      need,
      absent: absentees(
        protocol,
        world,
        node,
        collectors.map((one) => one.node),
      ),
    };
  }
  const isGeneral = lacksQuorum(protocol, world);
  // Once there is a decision, a node that only has to learn it needs no quorum.
  const isNewsMissing = unserved.length > 0 && isDecided;
  const short =
    reaches?.find(({ node, suffices }) => !suffices && unserved.includes(node)) ??
    (isGeneral && !isNewsMissing ? reaches![0] : undefined);
  if (short) return { kind: 'no quorum', ...short, ...awaitedBy(short.node), isGeneral };

  const stranded = unserved.find((id) => isStranded(protocol, world, id));
  if (stranded !== undefined && !isGeneral)
    return {
      kind: 'unreachable',
      node: stranded,
      isStranded: true,
      absent: absentees(protocol, world, stranded, reaches![0]!.need.voters),
    };
  if (hasHeldTimers(world)) return { kind: 'timers held' };

  const blocked = waits.flatMap((wait): readonly (Blockage & Waiter)[] => {
    const { node, missing, had } = wait;
    const absent = absentees(protocol, world, node, missing);
    const { leads, isElecting } = protocol.facts.node(nodeOf(world, node), world);
    if (!('needed' in wait) || !(leads || isElecting || unserved.includes(node))) return [];
    // A node on the far side of a cut does not hold up those who reach a quorum.
    if (!isGeneral && unserved.length > 0 && isStranded(protocol, world, node)) return [];
    const isShort = had.length + missing.length - absent.length < wait.needed;
    return isShort && absent.length > 0
      ? [{ kind: 'unreachable', node, absent, awaits: wait.awaits, needed: wait.needed, had: had.length }]
      : [];
  });
  if (blocked.length > 0) return blocked.find(({ node }) => unserved.includes(node)) ?? blocked[0];
  const node =
    unserved[0] ??
    waits.find((wait) => protocol.facts.node(nodeOf(world, wait.node), world).isElecting)?.node;
  if (node === undefined) return undefined;
  const absent = absentees(protocol, world, node, world.setup.cluster.ids);
  return { kind: absent.length > 0 ? 'unreachable' : 'abandoned', node, ...awaitedBy(node), absent };
}
