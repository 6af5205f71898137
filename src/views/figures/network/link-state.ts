import { type NodeId, slownessOf, type World } from '../../../engine/world.ts';
import { cutBetween } from '../../shared/partition/cuts.ts';

export interface LinkState {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut: ReturnType<typeof cutBetween>;
  readonly isSlow: boolean;
}

/** What is wrong with a link, in either direction. */
export const linkStateOf = (world: World, from: NodeId, to: NodeId): LinkState => ({
  ...{ from, to, cut: cutBetween(world, from, to) },
  isSlow: slownessOf(world, from, to) + slownessOf(world, to, from) > 0,
});
