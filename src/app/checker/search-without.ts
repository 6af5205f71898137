/** Starts a search for a suggested goal, without the form. */
import type { Protocol } from '../../engine/protocol.ts';
import { beginningOf, type LabStart } from './lab-start.ts';
import { searchOf, defaultSearchOptions } from './search-options.ts';
import { startSearch } from './search-store.ts';

/** Searches for a violation of the properties that this rule protects, with the rule off. */
export function searchWithout(protocol: Protocol, labStart: LabStart, rule: string): void {
  const beginning = beginningOf(labStart);
  startSearch(
    searchOf(protocol, defaultSearchOptions, [rule], { beginning, here: { ...beginning, off: [] } }),
  );
}
