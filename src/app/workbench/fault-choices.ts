/** Which of the finer faults the menus offer. Scripts and links can use them everywhere. */
import { type Action, linksBetween } from '../../engine/action.ts';
import { adversaryOf } from '../../engine/equivocation.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type NodeId, slownessOf, type World } from '../../engine/world.ts';
import { protocols } from '../../protocols/index.ts';

/** Protocols in synchronous rounds assume exact timing, and the sceneries have no marks for these faults. */
export const hasTimingFaults = ({ inRounds, faults, viewModel: { scenery } }: Protocol): boolean =>
  !inRounds && !faults && scenery === undefined;

/**
 * Whether a node's menu has Byzantine strategies. They teach nothing in the small models, and a longest chain has its own attacker.
 * There they appear only if a task asks for them, or a link or script has made the node Byzantine.
 */
export function offersStrategies(protocol: Protocol, world: World, node: NodeId, isTask = false): boolean {
  const isOmitted = protocols[protocol.id]?.group === 'model' || protocol.followsLongestChain === true;
  return (
    (!isOmitted || isTask || node in world.byzantine) &&
    adversaryOf(protocol).ways(node, world.setup).length > 0
  );
}

/** The additional latency in the slower direction. */
export const slownessBetween = (world: World, a: NodeId, b: NodeId): number =>
  Math.max(slownessOf(world, a, b), slownessOf(world, b, a));

export const isSlowLink = (world: World, a: NodeId, b: NodeId): boolean => slownessBetween(world, a, b) > 0;

/** Makes a link slower by about ten message delays, or twice as slow as it is, up to a few seconds. */
export function slowDown(world: World, a: NodeId, b: NodeId): Extract<Action, { kind: 'slow' }> {
  const first = Math.max(10, 50 * Math.round(world.network.latencyMax / 5));
  const now = slownessBetween(world, a, b);
  return { kind: 'slow', links: linksBetween([a], [b]), by: Math.min(32 * first, Math.max(first, 2 * now)) };
}

export const rateInWords = (rate: number): string =>
  rate === 1
    ? 'exact'
    : rate > 1
      ? `${rate} times too fast`
      : `${Number((1 / rate).toFixed(2))} times too slow`;
