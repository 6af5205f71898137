/** The state change when a server learns that values are chosen. */
import { type Cell, isSameValue, knows, type ServerState } from './state.ts';
import { withoutTally } from './tallies.ts';

/** A value and its slot. */
export interface Value extends Cell {
  readonly slot: number;
}

type Known = Pick<ServerState, 'log' | 'chosen' | 'chosenAfterGap' | 'tallies'>;

/** The patch that records these values as chosen; empty if none is new. */
export function learned(self: Known, values: readonly Value[]): Partial<Known> {
  let { log, chosen, tallies } = self;
  const beyond = new Set(self.chosenAfterGap);
  let news = 0;
  for (const { slot, ballot, entry } of values) {
    if (slot <= chosen || beyond.has(slot)) continue;
    news++;
    const mine = log.at(slot);
    if (!mine || !isSameValue(mine.entry, entry)) log = log.with(slot, { ballot, entry });
    tallies = withoutTally(tallies, slot);
    beyond.add(slot);
    while (beyond.delete(chosen + 1)) chosen++;
  }
  if (news === 0) return {};
  return {
    log,
    chosen,
    tallies,
    chosenAfterGap: beyond.size === 0 ? NONE : [...beyond].sort((a, b) => a - b),
  };
}

const NONE: readonly number[] = [];

/** The slots known to be chosen in `is` but not in `was`. */
export function newlyKnown(was: Known, is: Known): readonly number[] {
  if (was.chosen === is.chosen && was.chosenAfterGap === is.chosenAfterGap) return NONE;
  const slots: number[] = [];
  for (let slot = was.chosen + 1; slot <= is.chosen; slot++) if (!knows(was, slot)) slots.push(slot);
  for (const slot of is.chosenAfterGap) if (!knows(was, slot)) slots.push(slot);
  return slots;
}
