/** Shares identical lists of fired rules between moments, to keep long timelines small. */
import type { Fired } from './event.ts';

/** A trie of firings. Each node caches the list that leads to it. */
interface Trie {
  readonly next: WeakMap<Fired, Trie>;
  list: readonly Fired[] | undefined;
}

const newTrie = (): Trie => ({ next: new WeakMap(), list: undefined });
const root = newTrie();

/** Longer lists are rare and not worth sharing. */
const MAX_INTERNED_LENGTH = 8;

/**
 * Returns a shared list for firings without notes or proofs (the common case), otherwise an exact-size copy.
 */
export function internFirings(fired: readonly Fired[]): readonly Fired[] {
  if (fired.length > MAX_INTERNED_LENGTH) return fired.slice();
  let trie = root;
  for (const one of fired) {
    if (one.notes.length > 0 || one.proof || one.hasLied) return fired.slice();
    let next = trie.next.get(one);
    if (!next) trie.next.set(one, (next = newTrie()));
    trie = next;
  }
  return (trie.list ??= fired.slice());
}
