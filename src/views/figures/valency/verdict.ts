/** The sentence below the valency figure. */
import type { Valency } from '../../../engine/view-model.ts';
import { plural } from '../../../engine/words.ts';

/** Undefined in the first round of a bivalent run without faults, when there is nothing to report yet. */
export function verdictOf(valency: Valency): string | undefined {
  const { round, reachable, hasCoin, isDecided, isUnknown, isPartitioned, values, initialStates } = valency;
  const [value, other] = reachable;
  if (isDecided && other !== undefined) return `Both ${value} and ${other} have been decided.`;
  if (isDecided) return `Decided: ${value}${round > 0 ? `, in round ${round}` : ''}.`;
  if (hasCoin) return 'With coin flips, the delivery order alone no longer determines the outcome.';
  if (isUnknown) return 'The valency of this configuration is not known.';
  const condition = isPartitioned ? ' while the links stay cut' : '';
  if (value === undefined) return `No order of deliveries leads to a decision${condition || ' from here'}.`;
  if (other === undefined)
    return `This configuration is ${value}-valent${condition}: only ${value} can be decided.`;
  const chance = initialStates.find(({ inputs }) => inputs.join() === values.join())?.bivalentChance;
  if (!chance) return `This configuration is bivalent: both ${value} and ${other} can still be decided.`;
  const schedules = Math.round((1 / chance) ** (round - 1)).toLocaleString('en');
  return round === 1
    ? undefined
    : `${plural(round - 1, 'round')} and still bivalent, as in 1 of ${schedules} random schedules.`;
}
