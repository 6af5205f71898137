/** Offers to repeat faults that came too late, at the last moment before anything happened. */
import { explained } from '../actions.ts';
import { isRepair, type OutcomeQuery } from '../analysis/futures.ts';
import type { OfferedMove } from '../explanation.ts';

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
    .flatMap(({ action }) => (explained(action!).lasts?.(action!, past[from]!.world) ? action! : []));
  const actions = [...new Map(faults.map((action) => [JSON.stringify(action), action])).values()];
  const noun = actions.some(({ kind }) => kind === 'switch' || kind === 'network') ? 'change' : 'fault';
  const [one, many] = cause && isRepair(cause) ? ['the remaining', 'the remaining'] : ['this', 'these'];
  const label = `Run again with ${actions.length > 1 ? `${many} ${noun}s` : `${one} ${noun}`}`;
  return actions.length > 0 ? { label, actions, from: first.index - 1 } : undefined;
}
