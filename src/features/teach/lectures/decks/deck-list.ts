/** Names decks in a sentence. */
import { listInWords } from '../../../../engine/words.ts';
import { baseName } from '../../../../course/lecture/deck-files.ts';
import { deckLabel } from '../../../../course/lecture/pages.ts';

const MAX_NAMED = 3;

/** Such as “week-3.pdf and map.png”. */
export function deckList(names: readonly string[]): string {
  const labels = names.slice(0, MAX_NAMED).map((name) => deckLabel(baseName(name)).slice(0, 60));
  return listInWords(names.length > MAX_NAMED ? [...labels, `${names.length - MAX_NAMED} more`] : labels);
}
