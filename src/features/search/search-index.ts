/** The search index. The build saves it, and a page can add the user's lessons to it. */
import MiniSearch, { type AsPlainObject, type Options } from 'minisearch';
import { compressJson, decompressJson, type Format } from '../../course/encoding/deflate.ts';
import type { SearchDocument, SearchItem } from './documents.ts';
import { type PackedPostings, packPostings, unpackPostings } from './postings.ts';
import { exactToken, pairsOf, stemsOf, wordsOf } from './tokens.ts';

/** The weight of a match in each field. */
const BOOST = { title: 3, asked: 1.5, terms: 2.5, introduces: 2, context: 1.5, outline: 1.3, body: 1 };

/** Each field holds finished tokens, separated by spaces. The id is the item's position. */
type Fields = { readonly id: number } & Readonly<Record<keyof typeof BOOST, string>>;

const OPTIONS: Options<Fields> = {
  fields: Object.keys(BOOST),
  tokenize: (text) => text.split(' '),
  processTerm: (token) => token,
  // Length counts for little: a lesson that defines many terms defines each no less.
  searchOptions: { boost: BOOST, bm25: { k: 1.2, b: 0.1, d: 0.3 } },
};

export interface SearchIndex {
  readonly engine: MiniSearch<Fields>;
  readonly items: SearchItem[];
  /** How often each word occurs, for completion and spelling correction. */
  readonly words: Map<string, number>;
  /** English words that no document has, and that would otherwise be taken for typos. */
  readonly ordinaryWords: readonly string[];
  readonly synonyms: readonly (readonly [from: string, to: string])[];
  /** The ids of the built-in lessons that are not on the core course. */
  readonly furtherReading: readonly string[];
}

export function createIndex(
  synonyms: SearchIndex['synonyms'],
  furtherReading: SearchIndex['furtherReading'],
): SearchIndex {
  const words = new Map(synonyms.flatMap(([from]) => wordsOf(from).map((word) => [word, 1] as const)));
  return { engine: new MiniSearch(OPTIONS), items: [], words, ordinaryWords: [], synonyms, furtherReading };
}

const phraseTokens = (words: readonly string[]): readonly string[] => [...stemsOf(words), ...pairsOf(words)];

/** The folders in a file's path. As words, those of `member/snap/db` would keep `snap` from being completed to `snapshot`. */
const FOLDERS = /\b(?:[a-z]+\/){2,}(?=[a-z])/g;

export function addDocuments(
  { engine, items, words }: SearchIndex,
  documents: readonly SearchDocument[],
): void {
  const field = (texts: readonly string[], tokensOf: typeof phraseTokens): string =>
    texts
      .map((text) => wordsOf(text.replace(FOLDERS, '')))
      .flatMap((found) => {
        for (const word of found) words.set(word, (words.get(word) ?? 0) + 1);
        return tokensOf(found);
      })
      .join(' ');
  for (const {
    item,
    terms = [],
    introduces = [],
    asked = [],
    outline = [],
    body = item.excerpt,
  } of documents)
    engine.add({
      id: items.push(item) - 1,
      title: field([item.title], phraseTokens),
      terms: field(terms, (found) => [...phraseTokens(found), exactToken(found)]),
      introduces: field(introduces, (found) => [exactToken(found)]),
      asked: field(asked, phraseTokens),
      context: field([item.context], stemsOf),
      outline: field(outline, phraseTokens),
      body: field([body], stemsOf),
    });
}

/** Plain JSON is three times as large, which every single-file export would carry. */
const FORMAT: Format = { alphabet: 'standard', maxBytes: Infinity };

export function saveIndex(index: SearchIndex): string {
  const engine = index.engine.toJSON();
  return compressJson(
    { ...index, engine: { ...engine, index: packPostings(engine.index) }, words: [...index.words] },
    FORMAT,
  );
}

export function restoreIndex(text: string): SearchIndex {
  const saved = decompressJson(text, FORMAT) as Pick<
    SearchIndex,
    'items' | 'ordinaryWords' | 'synonyms' | 'furtherReading'
  > & {
    engine: Omit<AsPlainObject, 'index'> & { index: PackedPostings };
    words: [string, number][];
  };
  return {
    ...saved,
    engine: MiniSearch.loadJS({ ...saved.engine, index: unpackPostings(saved.engine.index) }, OPTIONS),
    words: new Map(saved.words),
  };
}
