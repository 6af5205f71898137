/** Offers to repeat faults that came too late, at the last moment before anything happened. */
import type { Action } from '../../../engine/action.ts';
import { isPaused } from '../../../engine/node-faults.ts';
import { isCut, nodeOf, type World } from '../../../engine/world.ts';
import { isRepair, type OutcomeQuery } from '../analysis/futures.ts';
import type { OfferedMove } from '../explanation.ts';

function isFaultIn(world: World, action: Action): boolean {
  if (action.kind === 'crash') return !nodeOf(world, action.node).up;
  if (action.kind === 'pause') return isPaused(nodeOf(world, action.node));
  if (action.kind === 'cut') return action.links.every((link) => isCut(world, ...link));
  return ['slow', 'turn', 'network', 'switch', 'clock'].includes(action.kind);
}

/** It repeats all of the user's faults that are still in effect. */
export function rerunOffer({ run, start, from, cause }: OutcomeQuery): OfferedMove | undefined {
  const past = run.branch.moments.slice(0, from + 1);
  const reset = past.findLastIndex(({ action }) => (action?.kind ?? 'again') === 'again');
  const first = past
    .slice(reset + 1)
    .find(({ by, action }) => by !== 'user' || action!.kind === 'deliver' || action!.kind === 'fire');
  if (!first) return undefined;
  const faults = past
    .slice(Math.max(start + 1, first.index))
    .flatMap(({ action }) => (isFaultIn(past[from]!.world, action!) ? action! : []));
  const actions = [...new Map(faults.map((action) => [JSON.stringify(action), action])).values()];
  const noun = actions.some(({ kind }) => kind === 'switch' || kind === 'network') ? 'change' : 'fault';
  const [one, many] = cause && isRepair(cause) ? ['the remaining', 'the remaining'] : ['this', 'these'];
  const label = `Run again with ${actions.length > 1 ? `${many} ${noun}s` : `${one} ${noun}`}`;
  return actions.length > 0 ? { label, actions, from: first.index - 1 } : undefined;
}
