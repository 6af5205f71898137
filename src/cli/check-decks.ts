/** Checks that every page of a lecture can be shown. */
import { DECK_LIMITS, deckLabel, pagePlace } from '../course/lecture/pages.ts';
import type { ItemSection } from '../course/lecture/sections.ts';
import { type Problem, problemAt } from '../course/lesson/problem.ts';
import { type DeckFile, type DeckOpener, SMALLER_SLIDES } from './deck-file.ts';

export interface CheckedDecks {
  /** By the names that the lecture has for them. */
  readonly decks: ReadonlyMap<string, DeckFile>;
  readonly problems: readonly Problem[];
}

/** A deck that cannot be used is reported once, at its first page. */
export async function checkDecks(sections: readonly ItemSection[], open: DeckOpener): Promise<CheckedDecks> {
  const decks = new Map<string, DeckFile>();
  const opened = new Set<string>();
  const problems: Problem[] = [];
  let bytes = 0;
  for (const { item, line } of sections.filter((section) => section.item.kind === 'page')) {
    const { deck: name, number } = pagePlace(item.target);
    const report = (message: string, hint: string): unknown =>
      problems.push(problemAt(line, 1, message, hint));
    if (!opened.has(name) && bytes <= DECK_LIMITS.bytes) {
      opened.add(name);
      const found = await open(name);
      if ('hint' in found) report(found.message, found.hint);
      else {
        if (![...decks.values()].some((other) => other.name === found.name)) bytes += found.bytes.length;
        decks.set(name, found);
        if (bytes > DECK_LIMITS.bytes)
          report(
            `with "${deckLabel(name)}", the slides are larger than 100 MB, the limit for one lecture`,
            SMALLER_SLIDES,
          );
      }
    }
    const count = decks.get(name)?.pageCount;
    if (count !== undefined && (number < 1 || number > count))
      report(`"${deckLabel(name)}" has no page ${number}`, count === 1 ? 'use 1' : `use 1 to ${count}`);
  }
  return { decks, problems };
}
