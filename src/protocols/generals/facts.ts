/** What the generals' states and events mean. */
import type { Declarations, RunSettings } from '../../engine/declarations.ts';
import type { KeyEventFinder } from '../../engine/facts.ts';
import { decision } from '../kit/key-events.ts';
import { faultyIn } from './faulty.ts';
import type { RoundState } from './state.ts';

/** For the commander and the lieutenants, given the number of rounds in a run. */
export const generalFacts = (
  roundsIn: (settings: RunSettings) => number,
): Declarations<RoundState & { readonly decision?: string | null }> => ({
  epoch: ({ round }, _, settings) => Math.min(round, roundsIn(settings)),
  decision: (state) => state.decision,
});

/** Only a loyal lieutenant's decision settles anything. */
export const keyEvent: KeyEventFinder = (event, context) => {
  const decided = decision(event, context);
  return decided && faultyIn(event.after, context.is).includes(decided.subject!)
    ? { ...decided, kind: 'decided while faulty' }
    : decided;
};
