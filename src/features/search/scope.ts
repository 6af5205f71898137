/** Finds the topic that a query names beside its subject, as in "prepared in PBFT". */
import type { SearchItem } from './documents.ts';
import type { SearchIndex } from './search-index.ts';
import { exactToken, isStopWord, pairsOf, stemsOf, wordsOf } from './tokens.ts';

const TOPIC_BOOST = 1.5;
/** An answer about another protocol is a wrong answer, however well one of its words matches. */
const PROTOCOL_BOOST = 3.5;

/** Whoever names one of these runs it. Which one matters little, because they all run Raft. */
const SYSTEMS = new Set(
  'etcd etcdctl etcdutl etcdserver rafthttp consul vault nomad kubernetes k8s k3s rke2 kubeadm kubectl'.split(
    ' ',
  ),
);
export const isSystem = (word: string): boolean => SYSTEMS.has(word);

/** A query that names a system favors what is about Raft, and most of all the lesson for operators. */
export function operatorBoost(words: readonly string[], { lesson, context }: SearchItem): number {
  if (!words.some(isSystem)) return 1;
  if (lesson === 'raft-operations') return PROTOCOL_BOOST;
  return context === 'Raft' || lesson === 'five-servers' ? 2 : 1;
}

interface QueryScope {
  /** The contexts of the items that belong to the topic, and the factor for their scores. */
  readonly contexts: readonly string[];
  readonly boost: number;
  /** The tokens of the topic's names. */
  readonly tokens: readonly string[];
}

const NO_SCOPE: QueryScope = { contexts: [], boost: 1, tokens: [] };

/** Padded with spaces, so that `includes` matches whole words. */
const nameOf = (text: string): string =>
  ` ${wordsOf(text)
    .filter((word) => !isStopWord(word))
    .join(' ')} `;

const contextsOf = (items: readonly SearchItem[], kind?: SearchItem['kind']): readonly string[] => [
  ...new Set(items.flatMap((item) => (kind === undefined || item.kind === kind ? item.context : []))),
];

/** A protocol goes before another topic. A query that names two of a kind has no scope. */
export function scopeOf({ items, synonyms }: SearchIndex, words: readonly string[]): QueryScope {
  const asked = ` ${words.join(' ')} `;
  const said = synonyms.filter(([from]) => asked.includes(nameOf(from)));
  const named = contextsOf(items, 'lesson')
    .map(nameOf)
    .flatMap((topic) => {
      const alias = asked.includes(topic) ? topic : said.find(([, to]) => nameOf(to) === topic)?.[0];
      return alias === undefined ? [] : { topic, alias: wordsOf(alias) };
    })
    // "Byzantine Paxos" does not name Paxos as well.
    .filter(
      ({ topic }, _, all) => !all.some((other) => other.topic !== topic && other.topic.includes(topic)),
    );
  const titles = contextsOf(items, 'rule').map(nameOf);
  const protocols = named.filter(({ topic }) => titles.includes(topic));
  const [found, second] = protocols.length > 0 ? protocols : named;
  if (!found || second || stemsOf(words).length <= stemsOf(found.alias).length) return NO_SCOPE;
  return {
    contexts: contextsOf(items).filter((context) => nameOf(context).includes(found.topic)),
    boost: protocols.length > 0 ? PROTOCOL_BOOST : TOPIC_BOOST,
    tokens: [wordsOf(found.topic), found.alias].flatMap((name) => [
      ...stemsOf(name),
      ...pairsOf(name),
      ...name.map((word) => exactToken([word])),
    ]),
  };
}
