/** Corrects the words of a query that the index does not know in any form. */
import { editDistance } from '../../../engine/spelling.ts';
import type { SearchIndex } from './search-index.ts';
import { isStopWord, stemOf, stemsOf, wordsOf } from './tokens.ts';

const MAX_CORRECTIONS = 5;

/**
 * The most frequent known word that completes this one or, failing that, is the fewest typos away. People rarely
 * mistype a first letter, so a word that differs there is another word, as `hacked` is from `lacked`.
 */
function nearestKnown({ words }: SearchIndex, word: string, mayComplete: boolean): string {
  const allowed = word.length < 4 || /\d/.test(word) ? 0 : word.length < 8 ? 1 : 2;
  let best = { known: word, typos: allowed, count: 0 };
  for (const [known, count] of words) {
    const isNear = known.startsWith(word.charAt(0)) && Math.abs(known.length - word.length) <= best.typos;
    const typos = mayComplete && known.startsWith(word) ? 0 : isNear ? editDistance(word, known) : Infinity;
    if (typos < best.typos || (typos === best.typos && count > best.count)) best = { known, typos, count };
  }
  return best.known;
}

/** A word stands if its stem is in a document or a synonym. Only the last word can be unfinished. */
export function correctSpelling(index: SearchIndex, words: readonly string[]): readonly string[] {
  const isKnown = (word: string): boolean =>
    isStopWord(word) ||
    index.words.has(word) ||
    index.engine.search(stemOf(word)).length > 0 ||
    index.synonyms.some(([from]) => stemsOf(wordsOf(from)).includes(stemOf(word)));
  let left = MAX_CORRECTIONS;
  return words.map((word, i) => {
    if (left === 0 || isKnown(word)) return word;
    left--;
    return nearestKnown(index, word, i === words.length - 1);
  });
}
