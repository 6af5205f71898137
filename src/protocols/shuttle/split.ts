/** How the computers have diverged. */
import type { NodeId, World } from '../../engine/world.ts';
import { type Computer, computersOf } from './properties.ts';
import { groupsOf } from './vote.ts';

/** The computers that any computer has voted out. */
export const votedOut = (world: World): readonly NodeId[] => [
  ...new Set(computersOf(world).flatMap(({ state }) => state.votedOut)),
];

export const statesIn = (computers: readonly Computer[]): ReadonlyMap<NodeId, string> =>
  new Map(computers.map(({ id, state }) => [id, state.state]));

/** How the computers are split by their states: `3-1`; empty before the first sample. */
export function splitOf(world: World): string {
  const states = statesIn(computersOf(world));
  return [...states.values()].every((text) => text === '') ? '' : groupsOf(states).join('-');
}
