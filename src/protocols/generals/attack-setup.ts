/**
 * The setup shared by the OM and SM attack searches: the traitors, the loyal generals and the target
 * property.
 */
import type { WorstCase } from '../../engine/adversary.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { commanderOf, idsIn, lieutenantsOf } from './paths.ts';
import type { CommanderState } from './state.ts';

export interface Sides {
  readonly commander: NodeId;
  readonly lieutenants: readonly NodeId[];
  readonly traitors: readonly NodeId[];
  /** The loyal lieutenants. */
  readonly loyal: readonly NodeId[];
  /** The commander's order, if it is loyal. */
  readonly order: string;
  /** The property under attack. */
  readonly promise: 'IC1' | 'IC2';
}

/** The result when there is nothing to search. */
export const noAttack = (says: string): WorstCase => ({ breaks: false, ways: [], says });

/** Splits the generals into sides, or explains why no attack is possible. */
export function sidesIn(world: World): Sides | WorstCase {
  const idsOf = idsIn(world);
  const commander = commanderOf(idsOf);
  const lieutenants = lieutenantsOf(idsOf);
  const traitors = world.setup.cluster.ids.filter((id) => world.byzantine[id] !== undefined);
  const loyal = lieutenants.filter((id) => !traitors.includes(id));
  const promise = traitors.includes(commander) ? 'IC1' : 'IC2';
  if (traitors.length === 0) return noAttack('There is no traitor. Make a general a traitor first.');
  // IC1 needs two loyal lieutenants to disagree.
  if (loyal.length < (promise === 'IC1' ? 2 : 1))
    return noAttack('Too few generals are loyal for IC1 or IC2 to be violated.');
  const { order } = nodeOf(world, commander).state as CommanderState;
  return { commander, lieutenants, traitors, loyal, order, promise };
}
