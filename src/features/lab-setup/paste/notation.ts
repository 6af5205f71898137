/** The names that papers, specifications and courses give to the parts of a node's state. */
import { isAssignment, isWord, type PasteToken, type Tokens } from './tokens.ts';

export type FieldName =
  | 'label'
  | 'status'
  | 'log'
  | 'epoch'
  | 'votedFor'
  | 'commitIndex'
  | 'viewNumber'
  | 'opNumber'
  | 'promised'
  | 'acceptedBallot'
  /** A ballot that may be the promised or the accepted one. */
  | 'ballot'
  | 'value'
  | 'proposal'
  /** A real variable that the grid has no column for. */
  | 'ignored'
  /** Values that no name introduces. */
  | 'unnamed';

export interface Notation {
  /** Patterns for names in lower case, without spaces, hyphens or underscores. */
  readonly names: Readonly<Partial<Record<FieldName, RegExp>>>;
  /** The field that holds any number of values. */
  readonly list: 'log' | 'proposal';
  /** A line in this notation, for error messages. */
  readonly example: string;
}

const anyOf = (...patterns: readonly string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})$`);

const COMMON = {
  label: anyOf('(server|node|replica|acceptor|peer|process)(id|name|number)?', 'id|name'),
  status: anyOf('role|state|status'),
};
const LOG = anyOf('log(s|entries|terms|contents)?', 'entries|terms|l');

export const RAFT: Notation = {
  names: {
    ...COMMON,
    log: LOG,
    epoch: anyOf('(current|curr?)?term', 't'),
    votedFor: anyOf('vote[ds]?(for)?'),
    commitIndex: anyOf('commit(ted)?(upto|through)?(index|idx|length)?'),
    ignored: anyOf(
      'lastapplied|(next|match)index|leaderid|currentleader|votes(granted|responded|received)|lastlog(index|term)',
    ),
  },
  list: 'log',
  example: 'S1: 1 1 2, term 3',
};

export const VR: Notation = {
  names: {
    ...COMMON,
    log: LOG,
    epoch: anyOf('(last|latest)normal(view)?(number)?', "v'"),
    viewNumber: anyOf('(current)?view(number|num)?', 'v'),
    opNumber: anyOf('op(number|num)?', 'n'),
    ignored: anyOf('commit(number|num)?', 'k|clienttable|configuration|epoch(number)?'),
  },
  list: 'log',
  example: 'S1: 0 0 1, view 2',
};

const HIGHEST = '(highest(numbered)?|last|latest|max)?';
const BALLOT = '(ballot|bal|proposal|round|n)?(number|num|id)?';

export const PAXOS: Notation = {
  names: {
    ...COMMON,
    promised: anyOf(
      `${HIGHEST}(promised?|prepared?(request)?)${BALLOT}`,
      'np|nh|minproposal|maxbal|nextbal|ballotnum|rnd|maxid',
    ),
    proposal: anyOf(`${HIGHEST}(accept(ed)?|voted?)`, 'prevvote'),
    acceptedBallot: anyOf(`${HIGHEST}accepted${BALLOT}`, 'na|maxvbal|prevbal|acceptnum|vrnd'),
    value: anyOf(`${HIGHEST}(accepted)?(value|val|v)`, 'va|acceptval|vval|prevdec|decree'),
    ballot: anyOf('(ballot|bal|proposal|round)(number|num|id)?', 'n|b|number'),
    ignored: anyOf('lasttried|outcome|myn'),
  },
  list: 'proposal',
  example: 'A1: promised 3, accepted (2, cat)',
};

const MAX_NAME_WORDS = 4;

export const normalized = (words: Tokens): string =>
  words
    .map(({ text }) => text)
    .join('')
    .toLowerCase()
    .replace(/[_-]/g, '')
    .replace(/[′’]/, "'");

/** The field that exactly these words name. */
export function fieldNamed(words: Tokens, { names }: Notation): FieldName | undefined {
  if (words.length === 0 || words.some(({ kind }) => kind !== 'word')) return undefined;
  const name = normalized(words);
  return (Object.keys(names) as FieldName[]).find((field) => names[field]!.test(name));
}

/** The longest name that starts at a position. A single letter could be a value, so it needs `=` or `:`. */
export function nameAt(
  tokens: Tokens,
  at: number,
  notation: Notation,
): { readonly field: FieldName; readonly length: number } | undefined {
  if (tokens[at]?.kind !== 'word') return undefined;
  for (let length = Math.min(MAX_NAME_WORDS, tokens.length - at); length > 0; length--) {
    const words = tokens.slice(at, at + length);
    const field = fieldNamed(words, notation);
    const needsSymbol = words.at(-1)!.text.length === 1 || field === 'label';
    if (field && (!needsSymbol || isAssignment(tokens[at + length]))) return { field, length };
  }
  return undefined;
}

export const isRole = (token: PasteToken | undefined): boolean =>
  isWord(token, /^(?:leader|follower|candidate|primary|backup)$/i);
export const meansCrashed = (token: PasteToken | undefined): boolean =>
  isWord(token, /^(?:crashed|down|dead|failed|offline)$/i);
export const meansUp = (token: PasteToken | undefined): boolean =>
  isWord(token, /^(?:up|alive|running|online|normal)$/i);
export const isStatus = (token: PasteToken | undefined): boolean =>
  isRole(token) || meansCrashed(token) || meansUp(token) || isWord(token, /^(?:recovering|view-?change)$/i);

/** Words that only make a sentence of the fields. */
export const isConnective = (token: PasteToken | undefined): boolean =>
  isWord(
    token,
    /^(?:and|but|then|has|have|holds|contains|is|was|are|with|the|its|it|of|for|to|at|in|as|currently|now|yet|only)$/i,
  );
