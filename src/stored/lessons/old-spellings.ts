/**
 * The spellings that the lesson language has given up. A row applies only where the lesson's protocol rejects the text as it is written
 * and accepts the result. So no row names a protocol, and none takes a phrase from a user's protocol.
 * A spelling whose meaning differs between protocols cannot be listed, because `both:` says one phrase to two. It stays an alias in the protocol.
 */
import { currentPanelName } from '../ids/panels.ts';

/** A regular expression and its replacement. `^` and `$` are the ends of one action or claim. */
type Row = readonly [old: string, current: string];

const ACTIONS: readonly Row[] = [
  ['^tell (\\S+) (.+)', 'submit $2 to $1'],
  ['^begin again$', 'reset'],
  ['^lull ', 'end stickiness of '],
  [' give(s?) up$', ' halt$1'],
  [' tell(s?) everyone$', ' broadcast$1'],
  [' tells ', ' sends to '],
  ['^new board ', 'inputs become '],
  [' says ', ' multicasts '],
  [' lose(s?) patience$', ' time$1 out'],
];

const CLAIMS: readonly Row[] = [
  ['^messages under way ', 'messages in flight '],
  ['^answer to ', 'reply to '],
  ['^answers (to|of) ', 'replies to '],
  [' waits for an answer$', ' waits for a reply'],
  ['^next of ', 'nextIndex of '],
  ['^applied of ', 'lastApplied of '],
  ['^refusals of ', 'rejections of '],
  [' refused ', ' rejected '],
  ['^orders of ', 'prePrepared of '],
  [' heard ', ' received '],
  [' by somebody$', ' by some process'],
  ['^they say ', 'preferences are '],
  ['^(.+?) remembers? ', 'history of $1 is '],
  [' waits$', ' is blocked'],
  [' wait$', ' are blocked'],
  [' is (committed|aborted)$', ' $1'],
  [' threw away what (\\S+) brought$', ' discarded a message from $1'],
  ['^(no|some) lie (of .+?) breaks ', '$1 strategy $2 violates '],
];

/** The name of a property is a claim too, and so is "NAME is violated". */
const PROPERTIES: readonly Row[] = [
  ['One vote a term', 'One vote per term'],
  ['Terms never fall', 'Monotonic terms'],
  ['Commitment is for ever', 'Monotonic commitIndex'],
  ['Committed on a majority', 'Commit rule'],
  ['Match is true', 'Accurate matchIndex'],
  ['Only the committed is executed', 'Commit before apply'],
  ['Done once', 'At-most-once execution'],
  ['Reads see the latest', 'No stale reads'],
  ['Quorums meet', 'Quorum intersection'],
  ['A snapshot is a prefix', 'Snapshot consistency'],
  ['One value per number', 'One value per ballot'],
  ['Acceptors remember', 'Monotonicity'],
  ['Safe at', 'SafeAt'],
  ['One value a ballot', 'One value per ballot'],
  ['Safe to propose', 'P2c'],
  ['One history', 'State machine safety'],
  ['Same result', 'State consistency'],
  ['Nothing made up', 'Validity'],
  ['True answers', 'Correct replies'],
  ['Nothing is lost', 'Durability'],
  ['One leader a term', 'Election safety'],
  ['Same notebooks', 'State consistency'],
  ['Finality', 'Integrity'],
  ['Who speaks is trusted', 'Suspicions are withdrawn'],
  ['Heard where it was said', 'Sending view delivery'],
  ['One group', 'Primary partition'],
  ['One order', 'Total order'],
  ['Like one copy', 'Linearizability'],
  ['Never back', 'Monotonic timestamps'],
  ['All alike', 'Agreement'],
  ['Final', 'Irrevocability'],
  ['All said yes', 'Commit validity'],
  ['No abort without a reason', 'Abort validity'],
  ['Healthy stay in', 'No false exclusion'],
  ['Same input', 'Input agreement'],
  ['Same state', 'State agreement'],
  ['IC2 obedience', 'IC2 validity'],
  ['Faithful lieutenants', 'Correct relaying'],
  ['No holes', 'Absence detection'],
  ['The same orders', 'Equal order sets'],
  ['The commander’s order only', 'Order authenticity'],
  ['Seals tell the truth', 'Unforgeability'],
];

/** Words may stand between any spaces and commas. A claim may follow `run until`. */
const RULES = [
  ...ACTIONS,
  ...CLAIMS,
  ...PROPERTIES.map(([old, current]): Row => [`^${old}\\b`, current]),
].map(
  ([old, current]) =>
    [
      new RegExp(old.replace(/^\^/, '(?<=^|^run until )').replaceAll(' ', '[\\s,]{1,20}'), 'i'),
      current,
    ] as const,
);

/** What an action or a simple claim may be in today's spelling. */
export const respellingsOf = (phrase: string): readonly string[] =>
  RULES.flatMap(([old, current]) => (old.test(phrase) ? phrase.replace(old, current) : []));

/** An attribute with its value. Code is matched too, so that what it displays is passed over. */
const ATTRIBUTE = /`[^`]+`|\b(\w+)(\s?[=:]\s?)("[^"]*"|[“”„«‘'].*?[“”»’']|[\w:+-]*(?:\s*,\s*[\w:+-]+)*)/g;

function currentAttribute(whole: string, name: string | undefined, sign: string, value: string): string {
  if (name === 'eyes') return `viewpoint${sign}${value}`;
  if (name !== 'show' && name !== 'focus') return whole;
  return name + sign + value.replace(/[\w-]+/g, (panel) => currentPanelName(panel.toLowerCase()));
}

/** A line with today's names in its attributes, which follow a fence or a brace. */
export const withCurrentAttributes = (line: string): string =>
  line.replace(/^\s*(?:`{3,}|~{3,})(.*)|`[^`]+`|(\{.*)/g, (whole, ofBlock?: string, inBraces?: string) => {
    const attributes = ofBlock ?? inBraces;
    return attributes
      ? whole.slice(0, -attributes.length) + attributes.replace(ATTRIBUTE, currentAttribute)
      : whole;
  });
