/** Which generals are faulty. The figure, the table and the key events must all agree with the properties on this. */
import { listInWords } from '../../engine/words.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import type { GeneralsHistory } from './history.ts';
import type { RoundState } from './state.ts';

/** Traitors, and generals that have crashed or lied. Without a history, only what the state shows. */
export function faultyIn({ nodes, byzantine }: World, history?: unknown): readonly NodeId[] {
  const earlier = (history as GeneralsHistory | undefined)?.faulty ?? [];
  const isFaulty = ({ id, up, state }: Node): boolean =>
    !up || (state as RoundState).hasMissedRounds === true || id in byzantine || earlier.includes(id);
  return nodes.filter(isFaulty).map(({ id }) => id);
}

/** A sentence about faulty lieutenants that look loyal by now, with a space before it; empty if there are none. */
export function notCovered(world: World, history: unknown): string {
  const faulty = faultyIn(world, history);
  const ids = world.nodes
    .filter(
      ({ id, kind, up }) => kind === 'lieutenant' && up && faulty.includes(id) && !(id in world.byzantine),
    )
    .map(({ id }) => id);
  return ids.length === 0
    ? ''
    : ` ${listInWords(ids)} failed earlier, so IC1 does not cover ${ids.length === 1 ? 'it' : 'them'}.`;
}
