/** How many traitors the algorithm tolerates, and whether that bound is met. */
import type { FaultBound } from '../../engine/view-model.ts';
import { plural } from '../../engine/words.ts';
import type { World } from '../../engine/world.ts';
import { faultyIn } from './faulty.ts';
import type { GeneralsHistory } from './history.ts';
import { idsIn, lieutenantsOf, wantedDepth } from './paths.ts';

const traitorsInWords = (count: number): string => (count === 0 ? 'no traitor' : plural(count, 'traitor'));

/** Counts the faulty generals, and the loyal senders whose messages were lost, altered or late. */
function faultsIn(
  world: World,
  history: unknown,
): { readonly are: number; readonly links: number; readonly thereAre: string } {
  const faulty = faultyIn(world, history);
  const unreliableSenders = (history as GeneralsHistory | undefined)?.unreliableSenders ?? [];
  const links = unreliableSenders.filter((id) => !faulty.includes(id)).length;
  const are = faulty.length + links;
  // Isolating one general silences all the others toward it, so a bare count would be a riddle.
  if (links > 0 && are > 1) return { are, links, thereAre: `network faults make it look like ${are}` };
  const count = faulty.every((id) => id in world.byzantine)
    ? links === 0
      ? are || 'none'
      : '1 delivery fault'
    : plural(are, 'faulty general');
  return { are, links, thereAre: `there ${are > 1 ? 'are' : 'is'} ${count}` };
}

/** No bound holds while a rule is disabled. */
const withoutRule = ({ off }: World): FaultBound | undefined =>
  off.length === 0
    ? undefined
    : {
        holds: false,
        says: `With ${off.length === 1 ? 'a rule' : plural(off.length, 'rule')} disabled, there is no guarantee.`,
      };

/** The bound of oral messages: n ≥ 3m + 1. */
export function oralBound(world: World, history?: unknown): FaultBound {
  const without = withoutRule(world);
  if (without) return without;
  const generals = lieutenantsOf(idsIn(world)).length + 1;
  const m = wantedDepth(world.setup.options);
  const tolerable = Math.floor((generals - 1) / 3);
  const { are, thereAre } = faultsIn(world, history);
  if (generals < 3 * m + 1) {
    const needs = `OM(${m}) needs ${3 * m + 1} generals for ${traitorsInWords(m)}`;
    return { holds: false, says: `${needs}; there are only ${generals}.` };
  }
  const subject = m < tolerable ? `OM(${m}) tolerates` : `${generals} generals tolerate`;
  return { holds: are <= m, says: `${subject} ${traitorsInWords(m)}; ${thereAre}.` };
}

/** The bound of signed messages: m traitors, for any n. */
export function signedBound(world: World, history?: unknown): FaultBound {
  const without = withoutRule(world);
  if (without) return without;
  const lieutenants = lieutenantsOf(idsIn(world)).length;
  const m = wantedDepth(world.setup.options);
  const { are, links, thereAre } = faultsIn(world, history);
  return {
    holds: are <= m,
    says: `SM(${m}) tolerates ${traitorsInWords(m)}; ${thereAre}${lieutenants - (are - links) < 1 ? ', so no two loyal lieutenants are left to disagree' : ''}.`,
  };
}

/** How many more traitors are tolerated. Random runs stay within this budget. */
export function remainingFaultBudget(world: World, isSigned: boolean): number {
  const m = wantedDepth(world.setup.options);
  const tolerable = isSigned || lieutenantsOf(idsIn(world)).length >= 3 * m ? m : 0;
  return tolerable - Object.keys(world.byzantine).length;
}
